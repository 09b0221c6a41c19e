package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tests the web UI's map of {@link ShopNamespaceFixture}. {@code -Dkaptan.rewrite=pictures} also
 * regenerates the screenshots in {@code docs/images/}.
 */
@Tag("integration")
class WebUiMapTest {

    private static final String MARKUP = "<img src=x onerror=document.title='run'>";
    private static final String RIGHT = "\uE014";
    private static final String ENTER = "\uE007";
    private static final String COUNT = "document.querySelectorAll(\"%s\").length";
    private static final Path DOCS = Path.of("../../docs/images");

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new WebUiDriver(
                        folder, "--kaptan.gateway.disabled-admission-plugins=ServiceAccount");
        new ShopNamespaceFixture(cluster)
                .create(shouldRewriteScreenshots() ? "configmap \\\"mail\\\" not found" : MARKUP);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static boolean shouldRewriteScreenshots() {
        return "pictures".equals(System.getProperty("kaptan.rewrite"));
    }

    /** Returns the selector for a map card by its kind and title prefix. */
    private static String card(String kind, String title) {
        return "[data-card^='%s %s']".formatted(kind, title);
    }

    private static void saveScreenshot(HeadlessBrowser browser, String name) throws Exception {
        if (shouldRewriteScreenshots()) {
            Files.write(DOCS.resolve(name), browser.screenshot(1200, 750));
        }
    }

    @Test
    void theMapShowsRelatedAndBrokenObjects() throws Exception {
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".problems", "CrashLoopBackOff");
            saveScreenshot(browser, "ui.png");
            browser.open(cluster.uiUri("/map"));
            browser.awaitText(".tiles", "shop");
            browser.click(".tiles button");

            browser.awaitText(card("ReplicaSet", "catalog"), "40/40");
            browser.awaitText(card("Pod", "40 × catalog"), "Running");
            browser.awaitText(card("Pod", "2 × checkout"), "CrashLoopBackOff");
            browser.awaitText(card("Service", "web"), "Routes to 3 × web");
            browser.awaitText(card("Ingress", "shop"), "Routes to web, checkout");
            browser.awaitText(card("PersistentVolumeClaim", "3 × data-db"), "Used by 3 × db");
            browser.awaitText(card("Pod", "mailer"), "CreateContainerConfigError");
            saveScreenshot(browser, "map.png");
            cluster.create(
                    ShopNamespaceFixture.CORE + "pods",
                    """
                    {"metadata": {"name": "late-%d"}, "spec": {"containers": [{"name": "main", "image": "late:1"}]}}
                    """
                            .formatted(attempt));
            browser.awaitText(card("Pod", "late-" + attempt), "Pending");

            browser.type(card("Deployment", "web"), RIGHT);
            browser.type(":focus", ENTER);
            browser.awaitText(".object h1", "web-7c9d8b6f4");
            browser.open(cluster.uiUri("/object/core/services/shop/web/map"));
            browser.awaitText(card("Deployment", "web"), "3/3");
            assertThat(browser.evaluate(COUNT.formatted(card("Deployment", "checkout"))))
                    .as("what has nothing to do with the Service")
                    .isEqualTo("0");
        });
    }

    /** Uses the clusters that {@code map-check.js} generates. */
    @Test
    void cardsDoNotOverlapAndEveryPodIsOnOne() throws Exception {
        var check = Files.readString(Path.of("src/test/resources/ui/map-check.js"));
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.uiUri("/"));
            assertThat(browser.awaitPromise(check)).isEqualTo("");
        });
    }
}
