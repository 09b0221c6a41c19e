package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("nightly")
class WebUiTerminalTest {

    private static final String MARKUP = "<img src=x onerror=document.title='run'>";
    private static final String TERMINAL = ".terminal-box textarea";
    private static final String SCREEN = ".xterm-accessibility-tree";
    private static final String ROWS = "document.querySelector('" + SCREEN + "').children.length";
    private static final String TAB = "\uE004";
    private static final String CONTROL = "\uE009";
    private static final String ENTER = "\uE007";
    private static final String UP = "\uE013";

    @TempDir static Path folder;
    private static final FakeShell shell = new FakeShell();

    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = WebUiDriver.withNode(folder, shell);
        cluster.create(
                "/api/v1/namespaces/default/pods",
                """
                {"metadata": {"name": "web"}, "spec": {
                  "nodeName": "node-1", "containers": [{"name": "app", "image": "app:1"}]}}
                """);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    @Test
    void worksAndReconnectsWithoutTls() throws Exception {
        cluster.visit((browser, attempt) -> {
            var ui =
                    "http://kaptan-1.localhost:%d/ui/#"
                            .formatted(cluster.gateway.uri("/").getPort());
            browser.open(URI.create(ui + "code=" + cluster.newCode()));
            browser.awaitText(".overview", "Overview");
            browser.open(URI.create(ui + "/object/core/pods/default/web/shell"));
            browser.awaitText(SCREEN, "$");
            cluster.cutConnections();
            browser.awaitText(".shell", "Reconnected. This is a new shell.");
        });
    }

    /** Runs the cases in {@code terminal-check.js}. */
    @Test
    void rendersOutputLikeARealTerminal() throws Exception {
        var check = Files.readString(Path.of("src/test/resources/ui/terminal-check.js"));
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.uiUri("/"));
            var errors = browser.awaitPromise(check);
            assertThat(errors).as("%s", browser.log()).isEqualTo("");
        });
    }

    @Test
    void programsInContainersHaveATerminal() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/core/pods/default/web/shell"));
            browser.awaitText(SCREEN, "$");
            shell.awaitReceived("4:{\"Width\":");
            assertThat(cluster.kubelet().requestHeads)
                    .as("the shell ends with its page")
                    .anyMatch(head -> head.contains("&tty=1&") && head.contains("&hangUp=1 "));

            browser.type(TERMINAL, "vI" + TAB + ENTER + UP);
            shell.awaitReceived("0:v0:I0:\t0:\r0:\u001b[A");
            shell.write("\u001b[?1049h\u001b[?1h\u001b[H\u001b[31m" + MARKUP);
            browser.awaitText(SCREEN, MARKUP);
            browser.type(TERMINAL, UP);
            shell.awaitReceived("0:\u001bOA");

            var size = browser.evaluate(ROWS);
            shell.awaitReceived("\"Height\":" + size + "}");
            browser.screenshot(900, 700);
            browser.awaitValue(ROWS + " < " + size, "true");
            var smaller = browser.evaluate(ROWS);
            shell.awaitReceived("\"Height\":" + smaller + "}");
            browser.screenshot(1200, 1600);

            survivesAFloodOfQueries(browser);

            browser.type(TERMINAL, CONTROL + ENTER);
            assertThat(browser.evaluate("document.activeElement.tagName")).isEqualTo("BUTTON");
            browser.open(cluster.uiUri("/list/core/pods"));
            shell.awaitReceived(FakeShell.END);
        });
    }

    /** The program queries the terminal's identity on every line and never reads the replies. */
    private static void survivesAFloodOfQueries(HeadlessBrowser browser) throws Exception {
        shell.write("\u001b[?1049l\u001b[0m");
        for (int i = 0; i < 20; i++) {
            shell.write("\u001b[32mgreen\u001b[m line\u001b[c\r\n".repeat(1000));
        }
        shell.write("the end");
        browser.awaitText(SCREEN, "the end");
        browser.awaitText(SCREEN, "green line");
        var lines = "document.querySelector('%s > *').ariaSetSize".formatted(SCREEN);
        browser.awaitValue(lines + " - " + ROWS, "2000");
        browser.type(TERMINAL, CONTROL + "c");
        shell.awaitReceived("0:\u0003");
    }
}
