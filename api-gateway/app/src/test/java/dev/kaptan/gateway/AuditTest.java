package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsServer;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Tests the audit log and audit webhook of a gateway with the real engine. */
class AuditTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir static Path folder;
    private static TestGateway gateway;
    private static Path log;
    private static HttpsServer receiver;
    private static final Queue<ObjectNode> RECEIVED = new ConcurrentLinkedQueue<>();

    @BeforeAll
    static void start() throws IOException {
        var policy =
                Files.writeString(
                        folder.resolve("policy.yaml"),
                        """
                        apiVersion: audit.k8s.io/v1
                        kind: Policy
                        omitStages: [RequestReceived]
                        rules:
                        - level: RequestResponse
                          resources: [{group: "", resources: [configmaps]}]
                        - level: Metadata
                        """);
        log = folder.resolve("logs/audit.log");
        var company = TestPki.in(Files.createDirectory(folder.resolve("company")), "company-ca");
        receiver = company.httpsServer("receiver", "localhost");
        receiver.createContext("/events", AuditTest::receive);
        receiver.start();
        var kubeconfig =
                Files.writeString(
                        folder.resolve("receiver.yaml"),
                        """
                        apiVersion: v1
                        kind: Config
                        clusters:
                        - name: company
                          cluster: {server: "https://localhost:%d/events", certificate-authority: %s}
                        contexts:
                        - name: webhook
                          context: {cluster: company}
                        current-context: webhook
                        """
                                .formatted(
                                        receiver.getAddress().getPort(), company.authorityFile()));
        gateway =
                TestGateway.start(
                        folder,
                        ApiServer::start,
                        "--kaptan.gateway.audit.policy-file=" + policy,
                        "--kaptan.gateway.audit.log-path=" + log,
                        "--kaptan.gateway.audit.webhook.config-file=" + kubeconfig,
                        "--kaptan.gateway.audit.webhook.batch-max-size=1");
    }

    private static void receive(HttpExchange exchange) throws IOException {
        ObjectNode list = Json.parseObject(exchange.getRequestBody().readAllBytes());
        RECEIVED.addAll(Json.objectsAt(list, "items"));
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    @AfterAll
    static void stop() {
        gateway.close();
        receiver.stop(0);
    }

    private static HttpResponse<String> send(String method, String path, String token, String body)
            throws IOException, InterruptedException {
        var request =
                gateway.request(path)
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", "application/json")
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return gateway.withoutCertificate().send(request, HttpResponse.BodyHandlers.ofString());
    }

    /**
     * Waits for the event of the only request with this URI, which is written after the response.
     */
    private static ObjectNode event(String uri) throws IOException, InterruptedException {
        return Polling.await("an event for " + uri)
                .until(() -> findEvent(uri), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<ObjectNode> findEvent(String uri) throws IOException {
        String written = Files.readString(log);
        String whole = written.substring(0, written.lastIndexOf('\n') + 1);
        return whole.lines()
                .map(line -> Json.parseObject(line.getBytes(UTF_8)))
                .filter(event -> Json.text(event, "requestURI").equals(uri))
                .findFirst();
    }

    @Test
    void aWriteIsLoggedWithItsUserAndBothObjects() throws Exception {
        var response =
                send(
                        "POST",
                        MAPS + "?pretty=0",
                        "root-token",
                        """
                        {"metadata":{"name":"settings"},"data":{"a":"b"}}\
                        """);
        assertThat(response.statusCode()).isEqualTo(201);
        ObjectNode event = event(MAPS + "?pretty=0");
        assertThat(Json.text(event, "user", "username")).isEqualTo("root");
        assertThat(Json.text(event, "objectRef", "name")).isEqualTo("settings");
        assertThat(Json.text(event, "requestObject", "data", "a")).isEqualTo("b");
        assertThat(Json.text(event, "responseObject", "metadata", "uid")).isNotEmpty();
        assertThat(event.path("responseStatus").path("code").asInt()).isEqualTo(201);
        assertThat(Json.text(event, "auditID"))
                .isEqualTo(response.headers().firstValue("Audit-Id").orElseThrow());
        assertThat(Json.text(event, "annotations", "authorization.k8s.io/decision"))
                .isEqualTo("allow");
    }

    @Test
    void theWebhookReceivesTheSameEvents() throws Exception {
        String uri = MAPS + "?limit=7";
        assertThat(send("GET", uri, "root-token", "").statusCode()).isEqualTo(200);
        ObjectNode event = event(uri);
        Polling.await("delivery").untilAsserted(() -> assertThat(RECEIVED).contains(event));
        assertThat(send("GET", "/metrics", "root-token", "").body())
                .contains(
                        "apiserver_audit_error_total{plugin=\"webhook\"} 0.0",
                        "apiserver_audit_level_total{level=\"RequestResponse\"}")
                .containsPattern("apiserver_audit_event_total [1-9]");
    }

    @Test
    void aRejectionIsLoggedWithItsReason() throws Exception {
        assertThat(send("GET", "/api/v1/nodes", "secret-1", "").statusCode()).isEqualTo(403);
        ObjectNode event = event("/api/v1/nodes");
        assertThat(Json.text(event, "user", "username")).isEqualTo("bob");
        assertThat(Json.text(event, "responseStatus", "reason")).isEqualTo("Forbidden");
        assertThat(Json.text(event, "annotations", "authorization.k8s.io/decision"))
                .isEqualTo("forbid");
    }

    @Test
    void invalidCredentialsAreLoggedWithoutAUser() throws Exception {
        assertThat(send("GET", "/api/v1/pods", "guessed", "").statusCode()).isEqualTo(401);
        ObjectNode event = event("/api/v1/pods");
        assertThat(event.path("user")).isEmpty();
        assertThat(event.path("responseStatus").path("code").asInt()).isEqualTo(401);
    }
}
