package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;

@Tag("integration")
class SwaggerUiTest {

    private static final String DEPLOYMENT = "/apis/apps/v1/namespaces/default/deployments/example";
    private static final String BODY =
            "document.querySelector('.opblock.is-open .body-param__text')?.value";

    @TempDir static Path folder;
    private static TestGateway gateway;

    @BeforeAll
    static void start() throws Exception {
        // No controller creates the default ServiceAccount, which the example of a Pod uses.
        gateway = TestGateway.start(folder, ApiServer::start);
        gateway.admin()
                .send(
                        gateway.request("/api/v1/namespaces/default/serviceaccounts")
                                .header("Content-Type", "application/json")
                                .POST(
                                        BodyPublishers.ofString(
                                                "{\"metadata\": {\"name\": \"default\"}}"))
                                .build(),
                        BodyHandlers.discarding());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aUserAuthenticatesAndListsNamespacesInSwaggerUi() throws Exception {
        inBrowser(browser -> {
            browser.open(gateway.uri("/swagger-ui/#/Namespace/listCoreV1Namespace"));
            browser.awaitText("#welcome", "Sign in, choose a kind");
            browser.type("#token", "wrong");
            browser.click("#sign-in button");
            browser.awaitText("#message", "401: Unauthorized");
            browser.type("#token", "şifre");
            browser.click("#sign-in button");
            browser.awaitText("#message", "only ASCII characters");
            browser.type("#token", "root-token");
            browser.click("#sign-in button");
            browser.awaitText("#user", "root");
            browser.awaitText(
                    ".opblock.is-open .opblock-summary-description", "objects of kind Namespace");
            browser.click(".opblock.is-open .execute");
            browser.awaitText(".live-responses-table", "kube-node-lease");
            browser.awaitValue("document.getElementById('single-sign-on').hidden", "true");

            browser.awaitText(".opblock.is-open", "The user lacks the permission");
            browser.click("#documents a[data-api='apis/policy/v1']");
            browser.click(".opblock-tag[data-tag=PodDisruptionBudget]");
            browser.awaitText("#swagger-ui", "Create a PodDisruptionBudget");
            browser.click("#sign-out");
            browser.awaitText("#welcome", "Sign in, choose a kind");
        });
    }

    @Test
    void executeCreatesPatchesAndDeletesADeployment() throws Exception {
        inBrowser(browser -> {
            signIn(browser);
            delete(DEPLOYMENT);
            openDeployment(browser, "create");
            assertThat(browser.evaluate(BODY).lines()).hasSizeBetween(10, 40);
            execute(browser, "201");

            for (var type :
                    List.of(
                            "merge-patch+json",
                            "strategic-merge-patch+json",
                            "json-patch+json",
                            "apply-patch+yaml")) {
                openDeployment(browser, "patch");
                browser.click(
                        ".opblock.is-open .body-param-content-type option[value='application/"
                                + type
                                + "']");
                execute(browser, "200");
                browser.awaitText(".curl-command", type);
            }
            var deployment = Json.parse(gateway.get(gateway.admin(), DEPLOYMENT).body());
            assertThat(deployment.at("/spec/replicas").asInt()).isEqualTo(2);
            assertThat(deployment.at("/spec/template/spec/containers/0").toString())
                    .contains("GREETING", "kaptan.dev/hello:1");
            assertThat(Json.text(deployment, "metadata", "labels", "tier")).isEqualTo("web");
            assertThat(Json.text(deployment, "metadata", "annotations", "applied"))
                    .isEqualTo("true");

            openDeployment(browser, "delete");
            execute(browser, "200");
            assertThat(gateway.get(gateway.admin(), DEPLOYMENT).statusCode()).isEqualTo(404);
        });
    }

    @Test
    @Tag("nightly")
    void aUsedLinkLeavesTheUserSignedIn() throws Exception {
        inBrowser(browser -> {
            signIn(browser);
            browser.open(gateway.uri("/swagger-ui/#code=used"));
            browser.awaitText("#message", "You are still signed in.");
            browser.awaitText("#user", "root");
            browser.awaitText("#swagger-ui", "Common kinds");
        });
    }

    @Test
    @Tag("nightly")
    void everyOperationHasASummaryAndEveryExampleWorks() throws Exception {
        var check = Files.readString(Path.of("src/test/resources/ui/examples-check.js"));
        inBrowser(browser -> {
            signIn(browser);
            browser.evaluate(
                    "(%s)().catch(String).then(report => window.report = report)".formatted(check));
            browser.awaitValue("Boolean(window.report)", "true");
            var report = browser.evaluate("window.report");
            if (report.contains("Failed to fetch")
                    && browser.log().toString().contains("ERR_NETWORK_CHANGED")) {
                throw new HeadlessBrowser.NetworkChangedException();
            }
            assertThat(report).matches("[1-9]\\d\\d requests, no problems");
        });
    }

    private interface Steps {
        void run(HeadlessBrowser browser) throws Exception;
    }

    private static void inBrowser(Steps steps) throws Exception {
        assumeTrue(HeadlessBrowser.isInstalled(), "chromedriver is not installed");
        HeadlessBrowser.uninterrupted(() -> {
            try (var browser = new HeadlessBrowser(folder)) {
                steps.run(browser);
                assertThat(browser.log())
                        .as("violations of the page's own policy")
                        .noneMatch(line -> line.contains("Content Security Policy"));
            }
        });
    }

    private static void signIn(HeadlessBrowser browser) throws Exception {
        browser.open(gateway.uri("/swagger-ui/page.css"));
        browser.evaluate("sessionStorage.setItem('kaptan.token', 'root-token')");
    }

    private static void openDeployment(HeadlessBrowser browser, String verb) throws Exception {
        browser.open(gateway.uri("/swagger-ui/page.css"));
        browser.open(
                gateway.uri("/swagger-ui/#/Deployment/" + verb + "AppsV1NamespacedDeployment"));
        browser.awaitValue("Boolean(" + BODY + ")", "true");
        // Execute does nothing while a required parameter is empty.
        browser.awaitValue(
                "[...document.querySelectorAll('.is-open tr[data-param-in=path] input')].every(e =>"
                        + " e.value)",
                "true");
    }

    private static void execute(HeadlessBrowser browser, String status) throws Exception {
        browser.click(".opblock.is-open .execute");
        browser.awaitText(".live-responses-table tbody .response-col_status", status);
    }

    private static void delete(String path) throws Exception {
        gateway.admin().send(gateway.request(path).DELETE().build(), BodyHandlers.discarding());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "page.js", "page.css", "swagger-ui-bundle.js"})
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
