package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;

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

    private void assertRejected(String token, String reason) {
        assertThatThrownBy(() -> cluster.server.tokens().authenticate(token, List.of()))
                .isInstanceOf(InvalidTokenException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void authenticatesATokenAsAMemberOfBootstrappers() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"expiration\":\"2026-01-01T01:00:00Z\",\"auth-extra-groups\":\"system:bootstrappers:kubeadm:default-node-token\"");
        var user =
                Objects.requireNonNull(cluster.server.tokens().authenticate(TOKEN, List.of()))
                        .user();
        assertThat(user.name()).isEqualTo("system:bootstrap:abcdef");
        assertThat(user.groups())
                .containsExactly(
                        "system:bootstrappers", "system:bootstrappers:kubeadm:default-node-token");
        assertRejected("abcdef.0123456789abcdee", "unknown bootstrap token");
        assertRejected("abcdeg.0123456789abcdef", "unknown bootstrap token");
        assertThat(cluster.server.tokens().authenticate("abcdef.0123", List.of())).isNull();
    }

    @Test
    void rejectsExpiredTokens() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"expiration\":\"2026-01-01T00:00:00Z\"");
        assertRejected(TOKEN, "bootstrap token abcdef has expired");
    }

    @Test
    void rejectsTokensWithoutTheAuthenticationUsage() {
        secret(",\"usage-bootstrap-signing\":\"true\"");
        assertRejected(TOKEN, "is not for authentication");
    }

    @Test
    void rejectsGroupsOutsideBootstrappers() {
        secret(
                ",\"usage-bootstrap-authentication\":\"true\",\"auth-extra-groups\":\"system:masters\"");
        assertRejected(TOKEN, "invalid group 'system:masters'");
    }

    private ObjectNode review(String audiences) {
        return Json.ensureObject(
                cluster.post(
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\":{\"token\":\"%s\",\"audiences\":[%s]}}"
                                .formatted(TOKEN, audiences)),
                "status");
    }

    /** A server that reviews a token for its own audience must not accept a bootstrap token. */
    @Test
    void aTokenIsValidOnlyForTheApiServerAudience() {
        secret(",\"usage-bootstrap-authentication\":\"true\"");
        String own = "https://kubernetes.default.svc.cluster.local";
        for (String requested : List.of("", "\"vault\",\"" + own + "\"")) {
            ObjectNode status = review(requested);
            assertThat(status.path("audiences").toString()).isEqualTo("[\"" + own + "\"]");
            assertThat(Json.at(status, "user", "groups").toString())
                    .isEqualTo("[\"system:bootstrappers\",\"system:authenticated\"]");
        }
        assertThat(review("\"vault\"").has("authenticated")).isFalse();
    }
}
