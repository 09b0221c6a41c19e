package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;


import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;

/** A gateway with objects but without controllers, and browsers that look at its page. */
final class WebUiTestCluster implements AutoCloseable {

    final TestGateway gateway;
    final HttpClient stranger;
    private final Path folder;
    private HttpClient admin;

    WebUiTestCluster(Path folder, String... settings) throws IOException {
        this.folder = folder;
        gateway = TestGateway.start(folder, ApiServer::start, settings);
        admin = gateway.admin();
        stranger = gateway.withoutCertificate();
    }

    HttpClient admin() {
        return admin;
    }

    void cutConnections() {
        gateway.cutConnections();
        admin = gateway.admin();
    }

    /** Creates an object, with its status if it has one. */
    JsonNode create(String path, String object) throws IOException, InterruptedException {
        var made = send("POST", path, "application/json", object, 201);
        var status = Json.parse(object).path("status");
        if (status.isMissingNode()) {
            return made;
        }
        var name = Json.text(made.path("metadata"), "name");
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
        var answer =
                admin.send(
                        request.method(method, BodyPublishers.ofString(body)).build(),
                        BodyHandlers.ofString());
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(code);
        return Json.parse(answer.body());
    }

    /** A link that signs its reader in as the administrator. */
    URI invitation() throws IOException, InterruptedException {
        return page("code=" + newCode());
    }

    URI page(String fragment) {
        return gateway.uri("/ui/#" + fragment);
    }

    String newCode() throws IOException, InterruptedException {
        return secret("code", post(admin, "/ui/codes", null));
    }

    static String secret(String field, HttpResponse<String> answer) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return Json.text(Json.parse(answer.body()), field);
    }

    HttpResponse<String> post(HttpClient client, String path, String bearer)
            throws IOException, InterruptedException {
        var request = gateway.request(path).POST(BodyPublishers.noBody());
        if (bearer != null) {
            request.header("Authorization", "Bearer " + bearer);
        }
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** What is done in a browser; {@code attempt} counts from 0. */
    @FunctionalInterface
    interface BrowserScenario {
        void with(HeadlessBrowser browser, int attempt) throws Exception;
    }

    /**
     * Does it in a browser, and once more when Chromium drops its requests, as it does where other
     * tests start containers meanwhile. The page may violate none of its own policies.
     */
    void visit(BrowserScenario visit) throws Exception {
        assumeTrue(HeadlessBrowser.installed(), "chromedriver is not installed");
        int attempt = 0;
        while (!succeeds(visit, attempt)) {
            attempt++;
        }
    }

    /** Each attempt has a new browser, which remembers no sign-in and no chosen namespace. */
    private boolean succeeds(BrowserScenario visit, int attempt) throws Exception {
        try (var browser = new HeadlessBrowser(folder)) {
            visit.with(browser, attempt);
            assertThat(browser.value("document.title")).isEqualTo("Kaptan");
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
    }
}
