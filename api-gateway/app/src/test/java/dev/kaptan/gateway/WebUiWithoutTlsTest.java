package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.api.model.json.Json;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The API server's port serves the UIs over plain HTTP, to the holder of a login link only. */
class WebUiWithoutTlsTest {

    private static final String SECRETS = "GET /api/v1/secrets";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    @TempDir static Path folder;
    private static WebUiDriver cluster;
    private static int port;
    private static String host;

    @BeforeAll
    static void start() throws IOException {
        cluster = new WebUiDriver(folder);
        port = cluster.gateway.uri("/").getPort();
        host = "Host: kaptan-1.localhost:" + port;
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Returns the whole response. */
    private static String send(String request, String... headers) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            var head = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    private static String signIn() throws Exception {
        var response = send("POST /ui/session", host, "Authorization: Bearer " + cluster.newCode());
        var body = Json.parse(response.substring(response.indexOf("\r\n\r\n")));
        return "Authorization: Bearer " + Json.text(body, "token");
    }

    @Test
    void aLoginLinkOpensTheApi() throws Exception {
        assertThat(send("GET /ui/", host)).startsWith("HTTP/1.1 200");
        assertThat(send("GET /swagger-ui/", host)).startsWith("HTTP/1.1 200");
        assertThat(send(SECRETS, host, signIn())).startsWith("HTTP/1.1 200");
    }

    @Test
    void otherLocalUsersGetNothing() throws Exception {
        for (var request :
                new String[] {
                    SECRETS,
                    "GET /version",
                    "GET https://kaptan-1.localhost:" + port + "/version",
                    "POST /ui/codes"
                }) {
            assertThat(send(request, host)).contains("an HTTP request to an HTTPS server");
        }
        assertThat(send(SECRETS, host, "Authorization: Bearer kaptan-ui-guessed"))
                .startsWith("HTTP/1.1 401");
    }

    @Test
    void tokensThatOutliveTheServerNeedTls() throws Exception {
        var accounts = "/api/v1/namespaces/default/serviceaccounts";
        cluster.create(accounts, "{\"metadata\": {\"name\": \"me\"}}");
        var issued = cluster.create(accounts + "/me/token", "{\"spec\": {}}");
        var bearer = "Authorization: Bearer " + Json.text(issued.path("status"), "token");

        assertThat(send("GET /version", host, bearer))
                .contains("an HTTP request to an HTTPS server");
    }

    @Test
    void otherHostNamesAndOriginsAreRejected() throws Exception {
        var session = signIn();

        assertThat(send("GET /ui/", "Host: rebound.example:" + port)).startsWith("HTTP/1.1 400");
        for (var fixed : List.of("127.0.0.1", "localhost", "[::1]")) {
            assertThat(send(SECRETS, "Host: " + fixed + ":" + port, session))
                    .startsWith("HTTP/1.1 400");
        }
        assertThat(send(SECRETS, "Host: rebound.example", session)).startsWith("HTTP/1.1 400");
        assertThat(send(SECRETS, host, session, "Origin: http://127.0.0.1:1"))
                .startsWith("HTTP/1.1 400");
        assertThat(send(SECRETS, host, session, "Origin: null")).startsWith("HTTP/1.1 400");
    }

    /** The overview alone has more watches than a browser has HTTP/1.1 connections. */
    @Test
    @Tag("integration")
    void listsStayLiveWithTheirColumnsAndSwaggerUiSharesTheSession() throws Exception {
        cluster.visit((browser, attempt) -> {
            var ui = "http://kaptan-1.localhost:" + port + "/ui/#";
            browser.open(URI.create(ui + "code=" + cluster.newCode()));
            browser.awaitText(".overview", "Overview");
            cluster.create(MAPS, "{\"metadata\": {\"name\": \"listed-%d\"}}".formatted(attempt));
            browser.open(URI.create(ui + "/list/core/configmaps"));
            browser.awaitText(".data-table", "listed-" + attempt);

            cluster.create(MAPS, "{\"metadata\": {\"name\": \"watched-%d\"}}".formatted(attempt));

            browser.awaitText(".data-table", "watched-" + attempt);
            assertThat(
                            browser.evaluate(
                                    """
                                    String(performance.getEntriesByType("resource")
                                        .filter(each => each.name.includes("/configmaps")).length)
                                    """))
                    .as("requests for the list")
                    .isEqualTo("1");
            assertThat(browser.evaluate("document.querySelector('.data-table tbody').innerText"))
                    .as("the column Data of the Table")
                    .containsPattern("watched-\\d+\\s+(default\\s+)?0\\s");
            browser.click("a[href='/swagger-ui/']");
            browser.awaitText("#swagger-ui", "Deployment");
            browser.click("a[href='/ui/']");
            browser.awaitText(".overview", "Overview");
        });
    }

    /** While the cluster is stopped, another user may have its port. */
    @Test
    @Tag("integration")
    void theUisAskForNoToken() throws Exception {
        cluster.visit((browser, attempt) -> {
            for (var page :
                    List.of(Map.entry("swagger-ui", "#welcome"), Map.entry("ui", ".sign-in"))) {
                browser.open(
                        URI.create(
                                "http://kaptan-2.localhost:%d/%s/".formatted(port, page.getKey())));
                browser.awaitText(page.getValue(), "kaptan ui prints a new");
                assertThat(browser.evaluate("String(document.querySelectorAll('input').length)"))
                        .isEqualTo("0");
            }
        });
    }
}
