package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Tests the web UI's shell and log across {@code kaptan restart}, on real containers. */
@Tag("nightly")
@NeedsEngine
class WebUiRestartIT {

    private static final String SCREEN = ".xterm-accessibility-tree";
    private static final String LINES = "document.querySelector('.log')?.textContent.split('\\n')";
    private static final String BURSTS =
            "for i in $(seq 2500); do echo out $i; echo ERROR $i >&2; done; until [ -e /tmp/go ];"
                    + " do sleep 1; done; echo after; sleep 1d";

    @Test
    void theShellAndTheLogGoOnAndNoShellIsLeftBehind(@TempDir Path folder) throws Exception {
        assumeTrue(HeadlessBrowser.isInstalled(), "chromedriver is not installed");
        try (var cluster = LaunchedCluster.up(1)) {
            cluster.get(
                    "run",
                    "busy",
                    "--image=busybox:1.36",
                    "--grace-period=1",
                    "--",
                    "ash",
                    "-c",
                    BURSTS);
            cluster.get("wait", "pod/busy", "--for=condition=Ready", "--timeout=150s");
            try (var browser = new HeadlessBrowser(folder)) {
                browser.open(
                        URI.create(
                                cluster.plainLauncher("ui")
                                        .orThrow()
                                        .replaceFirst("(?s).*?(http\\S+).*", "$1")));
                browser.awaitText(".top", "Swagger UI");
                browser.evaluate("location.hash = '#/object/core/pods/default/busy/shell'");
                browser.awaitText(SCREEN, "#");
                browser.press("echo $((6*7))\uE007");
                browser.awaitText(SCREEN, "42");
                var first = shells(cluster);
                assertThat(first).hasSize(1);

                restart(cluster, browser, "The shell was disconnected.");
                browser.awaitText(SCREEN, "#");
                assertThat(shells(cluster)).hasSize(1).doesNotContainAnyElementsOf(first);
                browser.press("exit\uE007");
                browser.awaitText(".shell", "The shell has exited.");

                browser.click(".tabs a[href$=logs]");
                browser.awaitValue(LINES + ".length", "5000");
                restart(cluster, browser, "The log was disconnected.");
                cluster.get("exec", "busy", "--", "touch", "/tmp/go");
                browser.awaitValue(LINES + ".at(-1)", "after");
                assertThat(browser.evaluate(LINES + ".join('\\n')"))
                        .isEqualTo(cluster.get("logs", "busy"));
            }
        }
    }

    private static void restart(LaunchedCluster cluster, HeadlessBrowser browser, String notice)
            throws Exception {
        var origin = browser.evaluate("location.origin");
        var restart =
                CompletableFuture.runAsync(
                        () -> cluster.plainLauncher("restart").orThrow(),
                        Thread.ofPlatform()::start);
        browser.awaitText(".logs", notice);
        restart.join();
        browser.awaitValue("location.origin === '" + origin + "'", "false");
    }

    /** Returns the process IDs of the web UI's shells. The container's own is {@code ash}. */
    private static List<String> shells(LaunchedCluster cluster) {
        return cluster.get("exec", "busy", "--", "ps", "-o", "pid,args")
                .lines()
                .filter(line -> line.matches("\\s*\\d+ sh"))
                .map(String::strip)
                .toList();
    }
}
