package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

class WebUiTest {

    private static final Pattern IMPORT = Pattern.compile("from \"\\./([^\"]+)\"");
    private static final Pattern PRELOADED =
            Pattern.compile("(?:modulepreload\" href|module\" src)=\"([^\"]+)\"");
    private static final Pattern MAPPED = Pattern.compile(": \"\\./([^\"]+)\"");
    private static final String MARKUP = "<img src=x onerror=document.title='run'>";

    @TempDir static Path folder;
    private static WebUiDriver cluster;
    private static TestGateway gateway;
    private static HttpClient anonymous;

    @BeforeAll
    static void start() throws IOException {
        cluster =
                new WebUiDriver(
                        folder, "--kaptan.gateway.disabled-admission-plugins=ServiceAccount");
        gateway = cluster.gateway;
        anonymous = cluster.anonymous;
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void staticFilesArePublicAndFramingIsForbidden() throws Exception {
        var files = new ArrayDeque<>(List.of("", "main.js", "style.css", "icon.svg", "hooks.js"));
        files.addAll(List.of("preact.js", "htm.js"));
        var seen = new TreeSet<String>();
        while (!files.isEmpty()) {
            var file = files.pop();
            if (seen.add(file)) {
                var response = gateway.get(anonymous, "/ui/" + file);
                assertThat(response.statusCode()).as(file).isEqualTo(200);
                assertThat(response.headers().firstValue("Content-Security-Policy"))
                        .get()
                        .asString()
                        .contains("frame-ancestors 'none'")
                        .doesNotContain("unsafe");
                IMPORT.matcher(response.body())
                        .results()
                        .forEach(found -> files.add(found.group(1)));
            }
        }
        assertThat(seen).contains("overview.js", "turkish.js");
        var page = gateway.get(anonymous, "/ui/").body();
        assertThat(PRELOADED.matcher(page).results().map(found -> found.group(1)))
                .as("scripts that the browser reads at once, not one after the other")
                .containsExactlyInAnyOrderElementsOf(
                        seen.stream().filter(file -> file.endsWith(".js")).toList());
        var libraries = MAPPED.matcher(page).results().map(found -> found.group(1)).toList();
        assertThat(libraries).contains("preact.js", "codemirror-view.js");
        for (var library : libraries) {
            assertThat(gateway.get(anonymous, "/ui/" + library).body())
                    .as(library)
                    .contains("export");
        }
        assertThat(gateway.get(anonymous, "/ui/page.html").statusCode()).isEqualTo(404);
        assertThat(gateway.get(anonymous, "/ui/..%2Fswagger%2Fpage.js").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aLoginCodeRequiresAClientCertificateAndPermission() throws Exception {
        var token =
                WebUiDriver.secret(
                        "token", cluster.post(anonymous, "/ui/session", cluster.newCode()));
        var withToken = cluster.post(anonymous, "/ui/codes", token);
        assertThat(withToken.statusCode()).isEqualTo(400);
        assertThat(withToken.body()).contains("log in with your token");
        assertThat(cluster.post(gateway.clientOf("CN=bob"), "/ui/codes", null).statusCode())
                .isEqualTo(403);
        assertThat(cluster.post(anonymous, "/ui/codes", null).statusCode()).isEqualTo(403);
        var inAnothersName =
                gateway.request("/ui/codes")
                        .header("Impersonate-User", "ada")
                        .header("Impersonate-Group", "system:masters")
                        .POST(BodyPublishers.noBody())
                        .build();
        assertThat(cluster.admin().send(inAnothersName, BodyHandlers.discarding()).statusCode())
                .isEqualTo(400);
    }

    @Test
    void aLoginCodeWorksOnceAndItsSessionLastsUntilLogout() throws Exception {
        var code = cluster.newCode();
        var begun = cluster.post(anonymous, "/ui/session", code);
        assertThat(begun.headers().firstValue("Cache-Control")).hasValue("no-store");
        assertThat(cluster.post(anonymous, "/ui/session", code).statusCode()).isEqualTo(410);
        var bearer = "Bearer " + WebUiDriver.secret("token", begun);
        assertThat(namespaces(bearer)).isEqualTo(200);
        endSession(bearer);
        assertThat(namespaces(bearer)).isEqualTo(401);
    }

    @Test
    @Tag("integration")
    void swaggerUiSharesTheSessionAndEachLinksToTheOther() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.click("a[href='/swagger-ui/']");
            browser.awaitText("#swagger-ui", "Deployment");
            assertThat(browser.evaluate("document.cookie")).isEmpty();
            browser.click("a[href='/ui/']");
            browser.click(".top button:last-of-type");
            browser.awaitText(".sign-in", "Token");
            browser.open(gateway.uri("/swagger-ui/"));
            browser.awaitText("#welcome", "Sign in, choose a kind");
            browser.click("a[href='/ui/']");
            browser.awaitText(".sign-in", "Token");
        });
    }

    @Test
    @Tag("integration")
    void aLoginCodeAlsoOpensSwaggerUi() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(gateway.uri("/swagger-ui/#code=" + cluster.newCode()));
            browser.awaitText("#swagger-ui", "Deployment");
            assertThat(browser.evaluate("location.href")).doesNotContain("code=");
            browser.click("a[href='/ui/']");
            browser.awaitText(".overview", "Overview");
        });
    }

    private static int namespaces(String bearer) throws Exception {
        return gateway.get(anonymous, "/api/v1/namespaces", "Authorization", bearer).statusCode();
    }

    private static void endSession(String bearer) throws Exception {
        var end = gateway.request("/ui/session").header("Authorization", bearer).DELETE().build();
        assertThat(anonymous.send(end, BodyHandlers.discarding()).statusCode()).isEqualTo(204);
    }

    @Test
    @Tag("integration")
    void showsProblemsCatchesUpAndLogsOut() throws Exception {
        createPod("shop", MARKUP);
        cluster.create(
                "/apis/rbac.authorization.k8s.io/v1/clusterroles",
                Json.object().set("metadata", Json.object().put("name", MARKUP)).toString());
        cluster.create(
                "/api/v1/namespaces/default/events",
                """
                {"metadata": {"name": "odd"}, "type": "Warning", "reason": "Odd", "message": "about nothing"}
                """);
        cluster.visit(WebUiTest::browseCluster);
    }

    private static void browseCluster(HeadlessBrowser browser, int attempt) throws Exception {
        browser.open(cluster.loginLink());
        browser.awaitText(".problems", "The image registry.example/shop:1 cannot be pulled");
        browser.awaitText(".problems", MARKUP);
        browser.awaitText(".warnings", "about nothing");

        cluster.cutConnections();
        createPod("late-" + attempt, "no such host");
        browser.awaitText(".problems", "late-" + attempt);

        browser.open(cluster.uiUri("/list/rbac.authorization.k8s.io/clusterroles"));
        browser.type("#filter", "onerror");
        browser.awaitText(".data-table td a", MARKUP);

        browser.click(".data-table td a");
        browser.awaitText(".object", "Summary");

        changeSettings(browser, "settings-" + attempt);

        endSession("Bearer " + browser.evaluate("sessionStorage.getItem('kaptan.token')"));
        browser.open(cluster.uiUri("/list/core/services"));
        browser.awaitText(".notice", "Your session has expired.");

        explainsProblems(browser);
        findsKindsBesideOddResources(browser);
    }

    private static void findsKindsBesideOddResources(HeadlessBrowser browser) throws Exception {
        var found =
                browser.awaitPromise(
                        """
                        import("/ui/kinds.js").then(({ kindsOf }) => [...kindsOf([{ items: [{
                          metadata: { name: "a.example" },
                          versions: [{ version: "v1", resources: [
                            { resource: "version", responseKind: { kind: "" }, scope: "Cluster" },
                            { resource: "boats", responseKind: { kind: "Boat" }, scope: "Cluster", verbs: ["list"] },
                          ] }],
                        }] }]).keys()])
                        """);
        assertThat(found).isEqualTo("a.example/boats");
    }

    /** The expected messages are in {@code problems.json}. */
    private static void explainsProblems(HeadlessBrowser browser) throws Exception {
        var cases = Files.readString(Path.of("src/test/resources/ui/problems.json"));
        var wrong =
                browser.awaitPromise(
                        """
                        import("/ui/diagnosis.js").then(({ explain }) => JSON.stringify(%s
                          .map(({ kind, object, events = [], expected }) => {
                            const found = explain({ id: kind }, object, events);
                            return { expected, found: found.map(({ reason, text }) => `${reason}: ${text}`) };
                          })
                          .filter(({ expected, found }) => String(expected) !== String(found))))
                        """
                                .formatted(cases));
        assertThat(wrong).isEqualTo("[]");
    }

    /** The UI previews the server's changes before it applies them. */
    private static void changeSettings(HeadlessBrowser browser, String name) throws Exception {
        var path = "/api/v1/namespaces/default/configmaps";
        cluster.create(path, "{\"metadata\": {\"name\": \"%s\"}}".formatted(name));
        browser.open(cluster.uiUri("/object/core/configmaps/default/" + name + "/yaml"));
        browser.awaitText(".yaml .code", "kind: ConfigMap");
        browser.click("#edit");
        WebUiEditorTest.edit(browser, "text + 'data: {colour: blue}'");
        browser.click("#preview");
        browser.awaitText(".diff .added", "data:");
        assertThat(cluster.read(path + "/" + name)).doesNotContain("blue");
        browser.click("#apply");
        browser.awaitText(".yaml pre:not(.diff)", "blue");
        assertThat(cluster.read(path + "/" + name)).contains("blue");
    }

    private static void createPod(String name, String message) throws Exception {
        cluster.create(
                "/api/v1/namespaces/default/pods",
                """
                {"metadata": {"name": "%s"}, "spec": {"containers": [{"name": "web", "image": "registry.example/%1$s:1"}]},
                 "status": {"phase": "Pending", "containerStatuses": [
                  {"name": "web", "image": "registry.example/%1$s:1", "imageID": "", "ready": false, "restartCount": 0,
                   "state": {"waiting": {"reason": "ImagePullBackOff", "message": "%2$s"}}}]}}
                """
                        .formatted(name, message));
    }
}
