package dev.kaptan.api.engine;

import dev.kaptan.api.engine.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.api.model.json.Json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;


import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

class BootstrapTokensTest {

    private static final String TOKEN = "abcdef.0123456789abcdef";
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final TestServer cluster = new TestServer(Clock.fixed(NOW, ZoneOffset.UTC));

    @AfterEach
    void close() {
        cluster.close();
    }

    private void secret(String data) {
        cluster.post(
                "/api/v1/namespaces/kube-system/secrets",
                """
                {"metadata":{"name":"bootstrap-token-abcdef"},"type":"bootstrap.kubernetes.io/token",
                 "stringData":{"token-id":"abcdef","token-secret":"0123456789abcdef"%s}}
                """
                        .formatted(data));
    }

    private void assertRefused(String token, String reason) {
        assertThatThrownBy(() -> cluster.server.tokens().authenticate(token, List.of()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void aTokenIsAUserOfTheBootstrappers() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"expiration\":\"2026-01-01T01:00:00Z\",\"auth-extra-groups\":\"system:bootstrappers:kubeadm:default-node-token\"");
        var user =
                Objects.requireNonNull(cluster.server.tokens().authenticate(TOKEN, List.of()))
                        .user();
        assertThat(user.name()).isEqualTo("system:bootstrap:abcdef");
        assertThat(user.groups())
                .containsExactly(
                        "system:bootstrappers", "system:bootstrappers:kubeadm:default-node-token");
        assertRefused("abcdef.0123456789abcdee", "unknown bootstrap token");
        assertRefused("abcdeg.0123456789abcdef", "unknown bootstrap token");
        assertThat(cluster.server.tokens().authenticate("abcdef.0123", List.of())).isNull();
    }

    @Test
    void refusesExpiredTokens() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"expiration\":\"2026-01-01T00:00:00Z\"");
        assertRefused(TOKEN, "bootstrap token abcdef has expired");
    }

    @Test
    void refusesTokensForOtherUses() {
        secret(",\"usage-bootstrap-signing\":\"true\"");
        assertRefused(TOKEN, "is not for authentication");
    }

    @Test
    void refusesGroupsBeyondTheBootstrappers() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"auth-extra-groups\":\"system:masters\"");
        assertRefused(TOKEN, "invalid group 'system:masters'");
    }

    private ObjectNode review(String audiences) {
        return Json.ensureObject(
                cluster.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\":{\"token\":\"%s\",\"audiences\":[%s]}}"
                                .formatted(TOKEN, audiences)),
                "status");
    }

    /** Another server that asks for its own audience must not let such a token in. */
    @Test
    void aTokenIsMeantForThisServerAlone() {
        secret(",\"usage-bootstrap-authentication\":\"true\"");
        String own = "https://kubernetes.default.svc.cluster.local";
        for (String asked : List.of("", "\"vault\",\"" + own + "\"")) {
            ObjectNode status = review(asked);
            assertThat(status.path("audiences").toString()).isEqualTo("[\"" + own + "\"]");
            assertThat(Json.at(status, "user", "groups").toString())
                    .isEqualTo("[\"system:bootstrappers\",\"system:authenticated\"]");
        }
        assertThat(review("\"vault\"").has("authenticated")).isFalse();
    }
}
