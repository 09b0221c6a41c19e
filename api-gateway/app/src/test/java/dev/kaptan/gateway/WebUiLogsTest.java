package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.FreePort;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The log view shows each line once, and says what it leaves out. */
@Tag("nightly")
class WebUiLogsTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String LOG = "document.querySelector('.log')?.textContent";

    /** As when stdout and stderr are both busy: timestamps repeat and go back, and so do lines. */
    private static final List<String> BUSY =
            List.of("5 a", "3 ERROR", "5 b", "4 same", "4 same", "4 same", "2 İzmir");

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = WebUiDriver.withNode(folder, WebUiLogsTest::log);
        for (var name : List.of("busy", "long")) {
            createPod(name, "{}");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void createPod(String name, String labels) throws Exception {
        cluster.create(
                PODS,
                """
                {"metadata": {"name": "%s", "labels": %s}, "spec": {"nodeName": "node-1", "containers": [{"name": "app", "image": "app:1"}]}}
                """
                        .formatted(name, labels));
    }

    /** The first response for {@code busy} ends early. All others stay open. */
    private static void log(String head, InputStream in, OutputStream out) throws Exception {
        boolean isCut = head.contains("/busy/") && !head.contains("sinceTime");
        var lines =
                head.contains("/long/")
                        ? IntStream.rangeClosed(0, 10_000)
                                .mapToObj(number -> "1 line " + number)
                                .toList()
                        : BUSY.subList(0, isCut ? 5 : BUSY.size());
        FakeKubelet.write(out, "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
        FakeKubelet.write(
                out,
                lines.stream()
                        .map(line ->
                                "2026-01-01T00:00:00.00000000"
                                        + line.replaceFirst(" ", "Z ")
                                        + "\n")
                        .collect(Collectors.joining()));
        if (!isCut) {
            in.readAllBytes();
        }
    }

    @Test
    void everyLineIsShownOnceAndACutIsNamed() throws Exception {
        cluster.visit((browser, attempt) -> {
            cluster.open(browser, "/object/core/pods/default/busy/logs");
            browser.awaitValue(LOG, "a\nERROR\nb\nsame\nsame\nsame\nİzmir");
            assertThat(browser.evaluate("document.querySelector('.cut')")).isEqualTo("null");
            browser.type("#filter", "izm");
            browser.awaitValue(LOG, "İzmir");
            browser.type("#filter", "x");
            browser.awaitValue(LOG, "Nothing matches.");
            browser.open(cluster.uiUri("/object/core/pods/default/long/logs"));
            browser.awaitText(".cut", "Only the last 10,000 lines");
            assertThat(browser.evaluate(LOG)).startsWith("line 1\n").endsWith("\nline 10000");
        });
    }

    /** Browsers open six connections to a server without HTTP/2. */
    @Test
    void sevenLogsDoNotBlockThePageBehindKubectlProxy() throws Exception {
        var path = "/apis/apps/v1/namespaces/default/deployments";
        cluster.create(
                path,
                """
                {"metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {
                  "metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "app", "image": "app:1"}]}}}}
                """);
        for (int i = 0; i < 7; i++) {
            createPod("web-" + i, "{\"app\": \"web\"}");
        }
        int port = FreePort.any();
        try (var proxy = cluster.kubectl("proxy", "--port=" + port).start()) {
            proxy.awaitOutput("Starting to serve", Duration.ofMinutes(1));
            cluster.visit((browser, attempt) -> {
                browser.open(
                        URI.create(
                                "http://127.0.0.1:%d/ui/#/object/apps/deployments/default/web/logs"
                                        .formatted(port)));
                browser.awaitValue(LOG + "?.match(/ERROR/g)?.length", "7");
                browser.click(".actions button");
                browser.type("dialog input", "2");
                browser.click("dialog button.main");
                browser.awaitValue("document.querySelector('dialog')", "null");
                assertThat(cluster.read(path + "/web")).contains("\"replicas\":12");
            });
        }
    }
}
