package dev.kaptan.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.authentication.ReservedNames;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

class WebhookTokenAuthenticatorTest {

    private static final String AUDIENCE = "https://cluster.example";

    private final List<ObjectNode> reviews = new ArrayList<>();
    private String audiences = "[]";
    private String user = "{\"username\": \"ann\"}";

    private final WebhookTokenAuthenticator tokens =
            new WebhookTokenAuthenticator(
                    this::respond,
                    "v1",
                    AUDIENCE,
                    Duration.ZERO,
                    new ReservedNames("token-webhook", List.of("system:node:*", "system:nodes")),
                    () -> 0);

    private ObjectNode respond(ObjectNode review, Duration timeout) {
        reviews.add(review);
        ObjectNode response = Json.object();
        response.set(
                "status",
                Json.parse(
                        "{\"authenticated\": true, \"user\": "
                                + user
                                + ","
                                + " \"audiences\": "
                                + audiences
                                + "}"));
        return response;
    }

    @Test
    void rejectsTokensForOtherAudiences() {
        var ann = new Identity(User.of("ann"), List.of(AUDIENCE));

        assertThat(tokens.authenticate("t", List.of())).isEqualTo(ann);
        assertThat(reviews.getFirst().path("spec"))
                .isEqualTo(Json.parse("{\"token\": \"t\", \"audiences\": [\"" + AUDIENCE + "\"]}"));
        audiences = "[\"vault\"]";
        assertThat(tokens.authenticate("t", List.of())).isNull();
        assertThat(tokens.authenticate("t", List.of(AUDIENCE, "vault"))).isNull();
        audiences = "[\"vault\", \"" + AUDIENCE + "\"]";
        assertThat(tokens.authenticate("t", List.of())).isEqualTo(ann);
        reviews.clear();
        assertThat(tokens.authenticate("t", List.of("vault"))).isNull();
        assertThat(reviews).isEmpty();
    }

    /** aws-iam-authenticator names nodes like this. */
    @Test
    void acceptsTheAllowedNamesOfTheCluster() {
        user = "{\"username\": \"system:node:ip-10-0-0-1\", \"groups\": [\"system:nodes\"]}";

        assertThat(tokens.authenticate("t", List.of()).user().groups())
                .containsExactly("system:nodes");
    }

    @Test
    void rejectsAGroupOfTheCluster() {
        user = "{\"username\": \"ann\", \"groups\": [\"system:masters\"]}";

        assertThatThrownBy(() -> tokens.authenticate("t", List.of()))
                .hasMessageContaining("reserved prefix");
    }

    /** The HTTP client quotes an invalid header in its error, which users would see. */
    @Test
    void errorsNeverContainThisServersToken(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("webhook.yaml");
        String server = "clusters: [{name: a, cluster: {server: 'https://localhost'}}]\n";
        String user = "contexts: [{name: a, context: {cluster: a, user: a}}]\nusers:\n- name: a\n";
        Files.writeString(file, server + user + "  user:\n    token: |\n      secret\n");
        assertThat(WebhookKubeconfig.read(file).credentials()).isEqualTo("Bearer secret");

        Files.writeString(file, server + user + "  user: {tokenFile: token}\n");
        Files.writeString(folder.resolve("token"), "sec\nret\n");
        var kubeconfig = WebhookKubeconfig.read(file);
        assertThatThrownBy(kubeconfig::credentials)
                .isInstanceOf(IOException.class)
                .message()
                .doesNotContain("sec");
    }
}
