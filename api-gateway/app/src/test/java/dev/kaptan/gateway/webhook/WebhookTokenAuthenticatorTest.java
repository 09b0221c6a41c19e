package dev.kaptan.gateway.webhook;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.Identity;
import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.json.Json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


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

    private static final String HERE = "https://cluster.example";

    private final List<ObjectNode> questions = new ArrayList<>();
    private String audiences = "[]";

    private final WebhookTokenAuthenticator tokens =
            new WebhookTokenAuthenticator(this::answer, "v1", HERE, Duration.ZERO, () -> 0);

    private ObjectNode answer(ObjectNode review, Duration timeout) {
        questions.add(review);
        ObjectNode answer = Json.object();
        answer.set(
                "status",
                Json.parse(
                        "{\"authenticated\": true, \"user\": {\"username\": \"ann\"},"
                                + " \"audiences\": "
                                + audiences
                                + "}"));
        return answer;
    }

    @Test
    void tokensForOthersAreNotForThisServer() {
        var ann = new Identity(User.of("ann"), List.of(HERE));

        assertThat(tokens.authenticate("t", List.of())).isEqualTo(ann);
        assertThat(questions.getFirst().path("spec"))
                .isEqualTo(Json.parse("{\"token\": \"t\", \"audiences\": [\"" + HERE + "\"]}"));
        audiences = "[\"vault\"]";
        assertThat(tokens.authenticate("t", List.of())).isNull();
        assertThat(tokens.authenticate("t", List.of(HERE, "vault"))).isNull();
        audiences = "[\"vault\", \"" + HERE + "\"]";
        assertThat(tokens.authenticate("t", List.of())).isEqualTo(ann);
        questions.clear();
        assertThat(tokens.authenticate("t", List.of("vault"))).isNull();
        assertThat(questions).isEmpty();
    }

    /** The HTTP client quotes a header that it refuses, and users would see that. */
    @Test
    void theTokenOfThisServerIsInNoRefusal(@TempDir Path folder) throws IOException {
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
