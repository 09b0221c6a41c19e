package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.HeadlessBrowser;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Creates objects on a {@link TestGateway}, and opens its web UI in browsers. */
final class WebUiDriver implements AutoCloseable {

    TestGateway gateway;
    final HttpClient anonymous;
    private final Path folder;
    private final KeyValueStore store = new InMemoryKeyValueStore(Clock.systemUTC());
    private final List<String> settings;
    private final TestPki pki;
    private HttpClient admin;
    private FakeKubelet kubelet;

    /** Starts a cluster with the node {@code node-1}, whose kubelet runs the script. */
    static WebUiDriver withNode(Path folder, FakeKubelet.ConnectionScript script, String... more)
            throws Exception {
        var agents = TestPki.in(Files.createDirectory(folder.resolve("kubelet")), "kubelet-ca");
        var client = agents.client("CN=kube-apiserver-kubelet-client");
        var settings =
                Stream.of(
                        "--kaptan.gateway.disabled-admission-plugins=ServiceAccount",
                        "--kaptan.gateway.kubelet.certificate=" + client.certificate(),
                        "--kaptan.gateway.kubelet.key=" + client.key(),
                        "--kaptan.gateway.kubelet.ca=" + agents.authorityFile());
        var cluster =
                new WebUiDriver(
                        folder, Stream.concat(settings, Stream.of(more)).toArray(String[]::new));
        cluster.kubelet = new FakeKubelet(agents, "node-1", script);
        cluster.create(
                "/api/v1/nodes",
                """
                {"metadata": {"name": "node-1"}, "status": {
                  "conditions": [{"type": "Ready", "status": "True"}],
                  "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                  "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}
                """
                        .formatted(cluster.kubelet.port()));
        return cluster;
    }

    WebUiDriver(Path folder, String... settings) throws IOException {
        this.folder = folder;
        this.settings = List.of(settings);
        gateway = TestGateway.on(store, folder, settings);
        pki = gateway.pki;
        admin = gateway.admin();
        anonymous = gateway.withoutCertificate();
    }

    HttpClient admin() {
        return admin;
    }

    FakeKubelet kubelet() {
        return kubelet;
    }

    /** Starts a new gateway with the store and the CA of the first, which must be closed. */
    void startAgain() throws IOException {
        var server = pki.server("again", "localhost");
        var all = new ArrayList<>(settings);
        all.add("--kaptan.gateway.tls.certificate=" + server.certificate());
        all.add("--kaptan.gateway.tls.key=" + server.key());
        all.add("--kaptan.gateway.tls.client-ca=" + pki.authorityFile());
        gateway =
                TestGateway.on(
                        store,
                        Files.createTempDirectory(folder, "again"),
                        all.toArray(String[]::new));
    }

    /** Returns kubectl as the administrator. */
    ExternalCommand kubectl(String... args) {
        var command =
                Stream.of(
                        "kubectl",
                        "--kubeconfig=/dev/null",
                        "--cache-dir=" + folder.resolve("kubectl"),
                        "--server=" + gateway.uri(""),
                        "--certificate-authority=" + pki.authorityFile(),
                        "--token=" + TestGateway.ADMIN_TOKEN);
        return ExternalCommand.of(Stream.concat(command, Stream.of(args)).toArray(String[]::new));
    }

    void delete(String path) throws IOException, InterruptedException {
        send("DELETE", path, "application/json", "{}", 200);
    }

    /** Signs in as the administrator, and opens a page. */
    void open(HeadlessBrowser browser, String page) throws IOException, InterruptedException {
        browser.open(loginLink());
        browser.awaitText(".top", "Swagger UI");
        browser.open(uiUri(page));
    }

    /** Like {@link #loginLink}, but without TLS and at an origin of its own. */
    URI plainLoginLink() throws IOException, InterruptedException {
        return URI.create(
                "http://kaptan-%x.localhost:%d/ui/#code=%s"
                        .formatted(System.nanoTime(), gateway.port(), newCode()));
    }

    void cutConnections() {
        gateway.dropConnections();
        admin = gateway.admin();
    }

    /** Creates an object, with its status if it has one. */
    JsonNode create(String path, String object) throws IOException, InterruptedException {
        var created = send("POST", path, "application/json", object, 201);
        var status = Json.parse(object).path("status");
        if (status.isMissingNode()) {
            return created;
        }
        var name = Json.text(created.path("metadata"), "name");
        return patch(path + "/" + name + "/status", Json.object().set("status", status).toString());
    }

    JsonNode patch(String path, String change) throws IOException, InterruptedException {
        return send("PATCH", path, "application/merge-patch+json", change, 200);
    }

    String read(String path) throws IOException, InterruptedException {
        return gateway.get(admin, path).body();
    }

    private JsonNode send(String method, String path, String type, String body, int code)
            throws IOException, InterruptedException {
        var request = gateway.request(path).header("Content-Type", type);
        var response =
                admin.send(
                        request.method(method, BodyPublishers.ofString(body)).build(),
                        BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        return Json.parse(response.body());
    }

    /** Returns a link that logs the user in as the administrator. */
    URI loginLink() throws IOException, InterruptedException {
        return uiUri("code=" + newCode());
    }

    URI uiUri(String fragment) {
        return gateway.uri("/ui/#" + fragment);
    }

    String newCode() throws IOException, InterruptedException {
        return secret("code", post(admin, "/ui/codes", null));
    }

    static String secret(String field, HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.text(Json.parse(response.body()), field);
    }

    HttpResponse<String> post(HttpClient client, String path, String bearer)
            throws IOException, InterruptedException {
        var request = gateway.request(path).POST(BodyPublishers.noBody());
        if (bearer != null) {
            request.header("Authorization", "Bearer " + bearer);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** The steps to run in a browser. {@code attempt} counts from 0. */
    @FunctionalInterface
    interface BrowserScenario {
        void run(HeadlessBrowser browser, int attempt) throws Exception;
    }

    /**
     * Runs a scenario in a browser and retries if Chromium aborts its requests, which happens when
     * other tests start containers. Fails if the UI violates its own security policies.
     */
    void visit(BrowserScenario browserScenario) throws Exception {
        assumeTrue(HeadlessBrowser.isInstalled(), "chromedriver is not installed");
        int attempt = 0;
        while (!succeeds(browserScenario, attempt)) {
            attempt++;
        }
    }

    /** Each attempt uses a new browser, without a session or a selected namespace. */
    private boolean succeeds(BrowserScenario browserScenario, int attempt) throws Exception {
        try (var browser = new HeadlessBrowser(folder)) {
            browserScenario.run(browser, attempt);
            assertThat(browser.evaluate("document.title")).isEqualTo("Kaptan");
            assertThat(browser.log())
                    .as("violations of the page's own policy")
                    .noneMatch(line -> line.contains("Content Security Policy"));
            return true;
        } catch (HeadlessBrowser.NetworkChangedException e) {
            return false;
        }
    }

    @Override
    public void close() {
        gateway.close();
        store.close();
        if (kubelet != null) {
            kubelet.close();
        }
    }
}
