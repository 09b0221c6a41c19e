package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.service.Sha256;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** What ends the login of a link, and what does not. */
@Tag("nightly")
class WebUiLoginTest {

    private static final String TOKEN = "sessionStorage.getItem('kaptan.token')";
    private static final String PAGE = "#/object/core/configmaps/default/settings/yaml";
    private static final int PORT = FreePort.any();

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new WebUiDriver(
                        folder,
                        "--kaptan.gateway.listen=127.0.0.1:" + PORT,
                        "--kaptan.gateway.ui-logins-file=" + folder.resolve("logins"));
        cluster.create(
                "/api/v1/namespaces/default/configmaps",
                "{\"metadata\": {\"name\": \"settings\"}}");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private record Recorded(String method, String path, String authorization, byte[] body) {}

    /** Stands for another user's program on the port of the stopped cluster. */
    private static HttpServer takePort(List<Recorded> requests, int sessionStatus)
            throws IOException {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", PORT), 0);
        server.createContext(
                "/",
                exchange -> {
                    var path = exchange.getRequestURI().getPath();
                    var authorization = exchange.getRequestHeaders().getFirst("Authorization");
                    requests.add(
                            new Recorded(
                                    exchange.getRequestMethod(),
                                    path,
                                    authorization,
                                    exchange.getRequestBody().readAllBytes()));
                    exchange.sendResponseHeaders(
                            path.equals("/ui/session") ? sessionStatus : 401, 0);
                    exchange.getResponseBody().write(new byte[64]);
                    exchange.close();
                });
        server.start();
        return server;
    }

    private static int status(String method, String path, String token) throws Exception {
        var request = cluster.gateway.request(path).header("Authorization", "Bearer " + token);
        return cluster.anonymous
                .send(
                        request.method(method, BodyPublishers.noBody()).build(),
                        BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aLoginWithoutTlsSurvivesARestartAndTheNextUserOfThePortGetsNothing() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.plainLoginLink());
            browser.type("#namespace", "default");
            browser.evaluate("location.hash = '" + PAGE + "'");
            browser.awaitText(".yaml", "settings");
            browser.evaluate("document.querySelector('#edit')?.click()");
            var origin = browser.evaluate("location.origin");
            var oldToken = browser.evaluate(TOKEN);
            assertThat(browser.evaluate("Object.keys(sessionStorage)")).isEqualTo("kaptan.token");

            var requests = new CopyOnWriteArrayList<Recorded>();
            cluster.gateway.close();
            var other = takePort(requests, 503);
            try {
                browser.awaitText(".top", "No connection");
                WebUiEditorTest.edit(browser, "text + '# typed meanwhile'");
                browser.click("#preview");
                browser.awaitText(".yaml [role=alert]", "Cannot reach the server.");
            } finally {
                other.stop(0);
                cluster.startAgain();
            }

            browser.awaitValue("location.origin === '" + origin + "'", "false");
            WebUiEditorTest.awaitDraft(browser, "# typed meanwhile");
            assertThat(browser.evaluate("location.hash")).isEqualTo(PAGE);
            assertThat(browser.evaluate("document.querySelector('#namespace').value"))
                    .isEqualTo("default");
            assertThat(requests).anyMatch(request -> request.method.equals("PUT"));
            assertWorthless(requests);

            var newToken = browser.evaluate(TOKEN);
            assertThat(status("GET", "/api/v1/secrets", newToken)).isEqualTo(200);
            browser.click(".top button:last-of-type");
            Polling.await("the revocation")
                    .until(() -> status("GET", "/ui/session", newToken) == 401);
            assertThat(folder.resolve("logins"))
                    .content()
                    .doesNotContain(hash(oldToken), hash(newToken));
        });
    }

    private static String hash(String token) {
        return Base64.getEncoder().encodeToString(Sha256.of(token));
    }

    private static void assertWorthless(List<Recorded> requests) throws Exception {
        var last = requests.stream().filter(each -> each.method.equals("PUT")).toList().getLast();
        assertThat(requests).noneMatch(each -> new String(each.body, UTF_8).contains("meanwhile"));
        var token = last.authorization.substring("Bearer ".length());
        assertThat(status("GET", "/api/v1/secrets", token)).isEqualTo(401);
        assertThat(status("GET", "/ui/session", token)).isEqualTo(401);
        assertThat(status("PUT", "/ui/session", token)).isEqualTo(401);
        assertThat(status("POST", "/ui/session", token)).isEqualTo(410);
    }

    @Test
    void aPageDoesNotFollowAProgramThatLacksItsKey() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.plainLoginLink());
            browser.awaitText(".top", "admin");
            var origin = browser.evaluate("location.origin");
            cluster.gateway.close();
            var other = takePort(new CopyOnWriteArrayList<>(), 200);
            try {
                browser.awaitText(".sign-in", "Your session has expired.");
                assertThat(browser.evaluate("location.origin")).isEqualTo(origin);
            } finally {
                other.stop(0);
                cluster.startAgain();
            }
        });
    }

    @Test
    void overTlsALoginSurvivesBadInputAndARestart() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.uiUri("/list/core/configmaps"));
            browser.type("#token", "şifre");
            browser.click(".sign-in button");
            browser.awaitText(".sign-in [role=alert]", "The token is invalid");
            var link = cluster.loginLink();
            browser.open(link);
            browser.awaitText(".data-table", "settings");
            browser.open(link);
            browser.awaitText("main [role=alert]", "You are still signed in.");
            browser.awaitText(".data-table", "settings");

            var oldToken = browser.evaluate(TOKEN);
            cluster.gateway.close();
            cluster.startAgain();
            cluster.create(
                    "/api/v1/namespaces/default/configmaps",
                    "{\"metadata\": {\"name\": \"later-%d\"}}".formatted(attempt));
            browser.awaitText(".data-table", "later-" + attempt);
            assertThat(browser.evaluate(TOKEN)).isNotEqualTo(oldToken);
        });
    }

    /**
     * Both end with the user's certificate at the latest. WebUiSessionsTest has the other limits.
     */
    @Test
    void linksAndLoginsExpire(@TempDir Path own) throws Exception {
        try (var expiring = new WebUiDriver(own)) {
            expiring.visit((browser, attempt) -> {
                browser.open(expiring.uiUri("/"));
                var gateway = expiring.gateway;
                var client =
                        gateway.client(
                                gateway.pki.client(
                                        "CN=brief,O=system:masters", Duration.ofSeconds(20)));
                var first = WebUiDriver.secret("code", expiring.post(client, "/ui/codes", null));
                var second = WebUiDriver.secret("code", expiring.post(client, "/ui/codes", null));
                browser.open(expiring.uiUri("code=" + first));
                browser.awaitText(".top", "brief");
                browser.awaitText(".sign-in [role=alert]", "Your session has expired.");
                browser.open(expiring.uiUri("code=" + second));
                browser.awaitText(".sign-in [role=alert]", "already been used or has expired");
            });
        }
    }
}
