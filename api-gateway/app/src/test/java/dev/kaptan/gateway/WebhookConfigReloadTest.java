package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Tests that webhook addresses and the audit policy are reloaded while the gateway runs. */
@Tag("integration")
class WebhookConfigReloadTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String ANN =
            "{\"authenticated\": true, \"user\": {\"username\": \"ann\"}}";
    private static final Map<String, String> RESPONSES =
            Map.of(
                    "/known", ANN,
                    "/unknown", "{\"authenticated\": false}",
                    "/allow", "{\"allowed\": true}",
                    "/deny", "{\"denied\": true, \"reason\": \"company policy\"}");

    @TempDir private Path folder;
    private TestPki company;
    private HttpsServer server;
    private TestGateway gateway;

    @BeforeEach
    void start() throws IOException {
        company = TestPki.in(Files.createDirectory(folder.resolve("company")), "company-ca");
        server = company.httpsServer("company", "localhost");
        RESPONSES.forEach(this::respond);
        server.start();
        var others = TestPki.in(Files.createDirectory(folder.resolve("others")), "others-ca");
        Files.copy(others.authorityFile(), folder.resolve("company.crt"));
        webhook("tokens.yaml", "/known");
        webhook("access.yaml", "/deny");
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
                            timeout: 3s
                            subjectAccessReviewVersion: v1
                            failurePolicy: Deny
                            connectionInfo: {type: KubeConfigFile, kubeConfigFile: access.yaml}
                        """);
        audit("None");
        gateway =
                TestGateway.start(
                        Files.createDirectory(folder.resolve("gateway")),
                        ApiServer::start,
                        "--kaptan.gateway.authentication-token-webhook.config-file="
                                + folder.resolve("tokens.yaml"),
                        "--kaptan.gateway.authorization-config=" + order,
                        "--kaptan.gateway.audit.policy-file=" + folder.resolve("policy.yaml"),
                        "--kaptan.gateway.audit.log-path=" + folder.resolve("audit.log"));
    }

    @AfterEach
    void stop() {
        gateway.close();
        server.stop(0);
    }

    private void respond(String path, String status) {
        server.createContext(
                path,
                exchange -> {
                    ObjectNode review = Json.parseObject(exchange.getRequestBody().readAllBytes());
                    review.set("status", Json.parse(status));
                    byte[] body = review.toString().getBytes(UTF_8);
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
    }

    private void webhook(String file, String path) throws IOException {
        Files.writeString(
                folder.resolve(file),
                """
                apiVersion: v1
                kind: Config
                clusters:
                - name: company
                  cluster: {server: "https://localhost:%d%s", certificate-authority: company.crt}
                contexts:
                - name: webhook
                  context: {cluster: company}
                current-context: webhook
                """
                        .formatted(server.getAddress().getPort(), path));
    }

    private void audit(String level) throws IOException {
        Files.writeString(
                folder.resolve("policy.yaml"),
                "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: " + level + "}]}");
    }

    private int ann() throws IOException, InterruptedException {
        return gateway.get(gateway.withoutCertificate(), PODS, "Authorization", "Bearer anns")
                .statusCode();
    }

    @Test
    void callsTheNewWebhooksAndAppliesTheNewAuditPolicy() throws Exception {
        assertThat(ann()).as("the server has a certificate of others").isEqualTo(401);
        Files.copy(
                company.authorityFile(),
                folder.resolve("company.crt"),
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        Polling.await("the authority of both webhooks").until(() -> ann() == 403);
        webhook("access.yaml", "/allow");
        Polling.await("permission by another server").until(() -> ann() == 200);
        assertThat(folder.resolve("audit.log")).isEmptyFile();
        audit("Metadata");
        Polling.await("an event")
                .until(() -> ann() == 200 && Files.size(folder.resolve("audit.log")) > 0);
        webhook("tokens.yaml", "/unknown");
        Polling.await("refusal by another server").until(() -> ann() == 401);
    }
}
