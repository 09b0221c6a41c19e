package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** Tests authentication and authorization through external webhooks over TLS. */
class AuthWebhooksTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";

    @TempDir Path folder;

    private final Map<String, AtomicInteger> callCounts = new ConcurrentHashMap<>();

    private void respond(HttpsServer server, String path, Function<ObjectNode, String> status) {
        server.createContext(
                path,
                exchange -> {
                    ObjectNode review = Json.parseObject(exchange.getRequestBody().readAllBytes());
                    callCounts.computeIfAbsent(path, _ -> new AtomicInteger()).incrementAndGet();
                    boolean known =
                            "Bearer gateway"
                                    .equals(exchange.getRequestHeaders().getFirst("Authorization"));
                    review.set("status", Json.parse(status.apply(review)));
                    byte[] body = review.toString().getBytes(UTF_8);
                    exchange.sendResponseHeaders(known ? 200 : 401, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
    }

    private Path kubeconfig(TestPki pki, HttpsServer server, String path) throws Exception {
        return Files.writeString(
                folder.resolve(path + ".yaml"),
                """
                apiVersion: v1
                kind: Config
                clusters:
                - name: company
                  cluster: {server: "https://localhost:%d/%s", certificate-authority: %s}
                users:
                - name: gateway
                  user: {token: gateway}
                contexts:
                - name: webhook
                  context: {cluster: company, user: gateway}
                current-context: webhook
                """
                        .formatted(server.getAddress().getPort(), path, pki.authorityFile()));
    }

    @Test
    void webhooksAuthenticateAndAuthorizeInTheConfiguredOrder() throws Exception {
        var pki = TestPki.in(Files.createDirectory(folder.resolve("company")), "company-ca");
        var server = pki.httpsServer("company", "localhost");
        respond(
                server,
                "/tokens",
                review ->
                        Json.text(review, "spec", "token").equals("anns")
                                ? "{\"authenticated\": true, \"user\": {\"username\": \"ann\","
                                        + " \"groups\": [\"dev\"]}}"
                                : "{\"authenticated\": false}");
        respond(
                server,
                "/access",
                review ->
                        Json.text(review, "spec", "resourceAttributes", "resource").equals("pods")
                                ? "{\"allowed\": true}"
                                : "{\"denied\": true, \"reason\": \"company policy\"}");
        server.start();
        kubeconfig(pki, server, "access");
        Path order =
                Files.writeString(
                        folder.resolve("authorization.yaml"),
                        """
                        apiVersion: apiserver.config.k8s.io/v1
                        kind: AuthorizationConfiguration
                        authorizers:
                        - type: Webhook
                          name: company
                          webhook:
                            timeout: 30s
                            subjectAccessReviewVersion: v1
                            matchConditionSubjectAccessReviewVersion: v1
                            failurePolicy: Deny
                            connectionInfo: {type: KubeConfigFile, kubeConfigFile: access.yaml}
                            matchConditions:
                            - expression: "!request.user.startsWith('system:')"
                        - {type: Node, name: node}
                        - {type: RBAC, name: rbac}
                        """);
        try (var gateway =
                TestGateway.start(
                        Files.createDirectory(folder.resolve("gateway")),
                        ApiServer::start,
                        "--kaptan.gateway.authentication-token-webhook.config-file="
                                + kubeconfig(pki, server, "tokens"),
                        "--kaptan.gateway.authorization-config=" + order)) {
            var nobody = gateway.withoutCertificate();
            String[] ann = {"Authorization", "Bearer anns"};
            assertThat(gateway.get(nobody, PODS, ann).statusCode()).isEqualTo(200);
            assertThat(gateway.get(nobody, PODS, ann).statusCode()).isEqualTo(200);
            var rejected = gateway.get(nobody, "/api/v1/nodes", ann);
            assertThat(rejected.statusCode()).isEqualTo(403);
            assertThat(rejected.body()).contains("company policy");
            String why = "/kaptan/why?user=ann&verb=list&resource=nodes";
            assertThat(gateway.get(gateway.admin(), why).body())
                    .contains("company policy", "roles help only if RBAC runs before");
            assertThat(gateway.get(nobody, PODS, "Authorization", "Bearer x").statusCode())
                    .isEqualTo(401);
            assertThat(callCounts.get("/tokens")).as("each token once").hasValue(2);
            assertThat(gateway.get(nobody, PODS, "Authorization", "Bearer root-token").statusCode())
                    .as("a token that the gateway knows itself")
                    .isEqualTo(200);
            assertThat(callCounts.get("/tokens")).hasValue(2);

            server.stop(0);
            assertThat(gateway.get(nobody, "/api/v1/pods", ann).statusCode())
                    .as("the webhook is gone, and denies")
                    .isEqualTo(403);
            assertThat(gateway.get(gateway.admin(), "/api/v1/nodes").statusCode())
                    .as("administrators are never locked out")
                    .isEqualTo(200);
        } finally {
            server.stop(0);
        }
    }
}
