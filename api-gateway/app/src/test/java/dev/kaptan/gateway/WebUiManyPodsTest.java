package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Tests the web UI with more Pods than fit in its first list request. {@code
 * -Dkaptan.page.openings=N} also times N page loads, and {@code -Dkaptan.page.pods=N} sets the
 * number of Pods.
 */
@Tag("nightly")
class WebUiManyPodsTest {

    private static final int PODS = Integer.getInteger("kaptan.page.pods", 120);
    private static final int OPENINGS = Integer.getInteger("kaptan.page.openings", 0);
    private static final String PATH = "/api/v1/namespaces/default/pods";

    /**
     * A script that records the UI's requests and delays the second page of the first long list.
     */
    private static final String HOLD =
            """
            (() => {
              const real = window.fetch;
              window.asked = [];
              window.fetch = (path, options) => {
                asked.push(path);
                return /continue=/.test(path) && !window.cut
                  ? new Promise((_, fail) => { window.cut = () => fail(new TypeError("cut")); })
                  : real(path, options);
              };
            })()
            """;

    /** A script that makes the next request fail. */
    private static final String CUT =
            """
            (() => {
              const real = window.fetch;
              window.fetch = () => {
                window.fetch = real;
                return Promise.reject(new TypeError("cut"));
              };
            })()
            """;

    /**
     * A script that first returns the given errors for follow-up pages, and records all list
     * requests.
     */
    private static final String TROUBLE =
            """
            (() => {
              const real = window.fetch;
              const errors = (window.pendingErrors = %s);
              window.asked = [];
              window.fetch = (path, options) => {
                const listed = /^.api.v1.namespaces.default.pods(\\?limit=.*)?$/.test(path);
                if (listed) {
                  asked.push({ path, at: performance.now() });
                }
                if (!listed || !/continue=/.test(path) || !errors.length) {
                  return real(path, options);
                }
                const [status, wait] = errors.shift();
                const headers = wait ? { "Retry-After": String(wait) } : {};
                return Promise.resolve(new Response(JSON.stringify({ message: "not now" }), { status, headers }));
              };
            })()
            """;

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new WebUiDriver(
                        folder, "--kaptan.gateway.disabled-admission-plugins=ServiceAccount");
        for (int i = 1; i < PODS; i++) {
            createPod("pod-" + i, "Running", "\"ready\": true, \"state\": {\"running\": {}}");
        }
        createPod(
                "the-last",
                "Pending",
                "\"ready\": false, \"state\": {\"waiting\": {\"reason\": \"ImagePullBackOff\"}}");
    }

    private static void createPod(String name, String phase, String state)
            throws IOException, InterruptedException {
        cluster.create(
                PATH,
                """
                {"metadata": {"name": "%s"}, "spec": {"containers": [{"name": "web", "image": "example.org/web:1"}]},
                 "status": {"phase": "%s", "containerStatuses": [
                  {"name": "web", "image": "example.org/web:1", "imageID": "", "restartCount": 0, %s}]}}
                """
                        .formatted(name, phase, state));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void showsProblemsBeforeAllPodsAreLoadedAndResumesAFailedList() throws Exception {
        cluster.visit((browser, attempt) -> {
            clearSelectedNamespace(browser);
            browser.open(cluster.loginLink());
            browser.awaitText(".problems", "cannot be pulled");
            browser.awaitText(".tiles", PODS - 1 + " running");
            measure(browser);

            browser.evaluate(HOLD);
            browser.type("#namespace", "default");
            browser.awaitText(".tiles", "Pods in default\n" + PODS + "\nLoading…");
            browser.awaitText(".problems", "cannot be pulled");

            browser.evaluate("cut()");
            browser.awaitText(".tiles", PODS - 1 + " running");
            assertThat(
                            browser.evaluate(
                                    "asked.filter(path =>"
                                            + " /default.pods\\?limit=\\d+$/.test(path)).length"))
                    .as("lists of Pods that were begun")
                    .isEqualTo("1");

            browser.open(cluster.uiUri("/list/core/pods"));
            browser.awaitText(".list h1", "Pods " + PODS);
            assertThat(Integer.parseInt(browser.evaluate("document.querySelectorAll('tr').length")))
                    .as("rows of the document")
                    .isBetween(10, 100);
        });
    }

    @Test
    void retriesTheSamePageAfterTheDelayThatABusyServerGives() throws Exception {
        cluster.visit((browser, attempt) -> {
            listDuring("[[429, 3], [500]]", browser);
            assertThat(browser.evaluate("new Set(asked.slice(1).map(({ path }) => path)).size"))
                    .as("pages after the first")
                    .isEqualTo("1");
            assertThat(browser.evaluate("asked.length")).isEqualTo("4");
            assertThat(browser.evaluate("asked[2].at - asked[1].at > 2900"))
                    .as("waits for the three seconds of Retry-After")
                    .isEqualTo("true");
        });
    }

    @Test
    void relistsInFullWhenTheContinueTokenHasExpired() throws Exception {
        cluster.visit((browser, attempt) -> {
            listDuring("[[410]]", browser);
            assertThat(
                            browser.evaluate(
                                    "asked.map(({ path }) => path.split('?')[1]?.split('=')[0])"))
                    .isEqualTo("limit,limit,");
        });
    }

    private static void listDuring(String errors, HeadlessBrowser browser) throws Exception {
        clearSelectedNamespace(browser);
        browser.open(cluster.loginLink());
        browser.awaitText(".tiles", PODS - 1 + " running");
        browser.evaluate(TROUBLE.formatted(errors));
        browser.type("#namespace", "default");
        // Until the new list starts, the tiles show the same counts for all namespaces.
        browser.awaitPromise(
                """
                new Promise(function poll(done) {
                  pendingErrors.length ? setTimeout(poll, 20, done) : done();
                })
                """);
        browser.awaitText(".tiles", "Pods in default\n" + PODS);
        browser.awaitText(".tiles", PODS - 1 + " running");
    }

    /** An earlier attempt may have selected a namespace. */
    private static void clearSelectedNamespace(HeadlessBrowser browser) throws Exception {
        browser.open(cluster.uiUri("/"));
        browser.evaluate("localStorage.clear()");
        browser.open(URI.create("about:blank"));
    }

    /** An unreachable server does not mean that the user's token is invalid. */
    @Test
    void aBriefConnectionLossDoesNotEndTheSession() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".tiles", "Pods");
            var token = browser.evaluate("sessionStorage.getItem('kaptan.token')");
            browser.evaluate(CUT);
            browser.awaitPromise(
                    "import('/ui/sign-in.js').then(({ startSession }) => startSession())");
            browser.awaitText(".tiles", "Pods");
            assertThat(browser.evaluate("sessionStorage.getItem('kaptan.token')")).isEqualTo(token);
        });
    }

    /** Measures the time until the first counts appear and until all Pods are loaded. */
    private static void measure(HeadlessBrowser browser) throws Exception {
        for (int i = 0; i < OPENINGS; i++) {
            browser.open(URI.create("about:blank"));
            var server = cpu(ProcessHandle.current());
            var chromium = browser.cpu();
            browser.open(cluster.uiUri("/"));
            var shown =
                    browser.awaitPromise(
                            """
                            new Promise(done => {
                              let first;
                              const look = () => {
                                const tiles = document.querySelector(".tiles")?.innerText ?? "";
                                first ??= /Pods/.test(tiles) ? performance.now() : undefined;
                                if (tiles.includes("%d running")) {
                                  done(`${Math.round(first)} ms, all after ${Math.round(performance.now())} ms`);
                                } else {
                                  requestAnimationFrame(look);
                                }
                              };
                              look();
                            })
                            """
                                    .formatted(PODS - 1));
            System.out.printf(
                    "%d Pods: first numbers after %s; CPU: browser %d ms, server %d ms%n",
                    PODS,
                    shown,
                    browser.cpu().minus(chromium).toMillis(),
                    cpu(ProcessHandle.current()).minus(server).toMillis());
        }
    }

    private static Duration cpu(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
