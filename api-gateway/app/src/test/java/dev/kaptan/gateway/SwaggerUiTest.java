package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.api.engine.ApiServer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

@Tag("integration")
class SwaggerUiTest {

    @TempDir static Path folder;
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws IOException {
        gateway = TestGateway.start(folder, ApiServer::start);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aUserAuthenticatesAndListsNamespacesInSwaggerUi() throws Exception {
        assumeTrue(HeadlessBrowser.isInstalled(), "chromedriver is not installed");
        try (var browser = new HeadlessBrowser(folder)) {
            while (!listsNamespaces(browser)) {
                // Chromium aborts its requests when other tests start containers.
            }
            assertThat(browser.log())
                    .as("violations of the page's own policy")
                    .noneMatch(line -> line.contains("Content Security Policy"));
        }
    }

    private static boolean listsNamespaces(HeadlessBrowser browser) throws Exception {
        try {
            // A second attempt must start without a token, and load the page again.
            browser.open(gateway.uri("/swagger-ui/page.css"));
            browser.evaluate("sessionStorage.clear()");
            browser.open(gateway.uri("/swagger-ui/#/core_v1/listCoreV1Namespace"));
            browser.awaitText("#message", "Sign in with a bearer token");
            browser.type("#token", "wrong");
            browser.click("#sign-in button");
            browser.awaitText("#message", "401: Unauthorized");
            browser.type("#token", "root-token");
            browser.click("#sign-in button");
            browser.awaitText("#message", "Signed in.");
            browser.click(".opblock.is-open .execute");
            browser.awaitText(".live-responses-table", "kube-node-lease");
            return true;
        } catch (HeadlessBrowser.NetworkChangedException e) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "page.js", "page.css", "swagger-ui-bundle.js", "favicon.png"})
    void staticFilesArePublic(String file) throws Exception {
        var client = gateway.withoutCertificate();
        var path = "/swagger-ui/" + file;
        var response = client.send(gateway.request(path).build(), BodyHandlers.ofByteArray());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Security-Policy"))
                .get()
                .asString()
                .contains("script-src 'self';");
        var compressed =
                client.send(
                        gateway.request(path).header("Accept-Encoding", "gzip").build(),
                        BodyHandlers.ofByteArray());
        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())))
                .hasBinaryContent(response.body());
        var tag = response.headers().firstValue("ETag").orElseThrow();
        assertThat(gateway.get(client, path, "If-None-Match", tag).statusCode()).isEqualTo(304);
    }

    @Test
    void servesNothingElse() throws Exception {
        var client = gateway.withoutCertificate();
        assertThat(gateway.get(client, "/swagger-ui/index.html").statusCode()).isEqualTo(404);
        assertThat(gateway.get(client, "/swagger-ui/..%2Fpage.js").statusCode()).isEqualTo(404);
        assertThat(gateway.get(client, "/openapi/v3").statusCode()).isEqualTo(403);
        var post = gateway.request("/swagger-ui/").POST(BodyPublishers.noBody()).build();
        assertThat(client.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(405);
    }
}
