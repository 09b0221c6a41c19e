package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Time columns, filters, the keyboard, permissions and the layout of lists. */
@Tag("nightly")
class WebUiListsTest {

    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String NAMES =
            "[...document.querySelectorAll('.data-table td a')].map(each => each.innerText)";
    private static final String ENTER = "\uE007";

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster =
                new WebUiDriver(
                        folder, "--kaptan.gateway.disabled-admission-plugins=ServiceAccount");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static String ago(Duration duration) {
        return Instant.now().minus(duration).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Returns a script for the text of a column's cell in the row of an object. */
    private static String cell(String name, String column) {
        return """
        document.querySelector("tr:has([aria-label='%s'])")
          ?.cells[[...document.querySelectorAll("th")].findIndex(each => each.innerText === "%s")]?.innerText
        """
                .formatted(name, column);
    }

    private static void awaitAdvance(HeadlessBrowser browser, String cell) throws Exception {
        browser.awaitValue("/\\d+s/.test(" + cell + ")", "true");
        browser.awaitValue("(%s) === '%s'".formatted(cell, browser.evaluate(cell)), "false");
    }

    @Test
    void timesAdvanceAndSortAndFiltersFindAnyCase() throws Exception {
        cluster.visit((browser, attempt) -> {
            var group = "v%d.example.com".formatted(attempt);
            cluster.open(browser, "/list/" + group + "/boats");
            browser.awaitText("main", "does not serve boats");
            cluster.create(
                    "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
                    """
                    {"metadata": {"name": "boats.%s"}, "spec": {"group": "%1$s", "scope": "Cluster", "names": {"plural": "boats", "kind": "Boat"},
                     "versions": [{"name": "v1", "served": true, "storage": true,
                      "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}},
                      "additionalPrinterColumns": [
                       {"name": "Last Seen", "type": "date", "jsonPath": ".seen"}, {"name": "Port", "type": "string", "jsonPath": ".port"}]}]}}
                    """
                            .formatted(group));
            browser.awaitText(".list", "No resources found.");
            var boat =
                    "{\"apiVersion\": \""
                            + group
                            + "/v1\", \"kind\": \"Boat\", \"metadata\": {\"name\": \"%s\"},"
                            + " \"seen\": \"%s\", \"port\": \"%s\"}";
            var boats = "/apis/" + group + "/v1/boats";
            cluster.create(boats, boat.formatted("a", ago(Duration.ofDays(3)), "İzmir"));
            cluster.create(boats, boat.formatted("b", ago(Duration.ofSeconds(40)), "Iğdır"));
            cluster.create(boats, boat.formatted("c", ago(Duration.ofMinutes(301)), "Şile"));
            browser.awaitValue(cell("c", "Last Seen"), "5h1m");
            awaitAdvance(browser, cell("b", "Last Seen"));
            browser.click("th:nth-child(3) button");
            browser.awaitValue(NAMES, "b,c,a");
            for (var filter :
                    Map.of("izmir", "a", "İZMİR", "a", "ığdır", "b", "IĞDIR", "b", "şİLE", "c")
                            .entrySet()) {
                browser.evaluate("document.querySelector('#filter').select()");
                browser.press(filter.getKey());
                browser.awaitValue("document.querySelector('#filter').value", filter.getKey());
                browser.awaitValue(NAMES, filter.getValue());
            }
            var shown = browser.evaluate(NAMES);
            browser.click("td a");
            browser.awaitText(".object", "Summary");
            browser.evaluate("history.back()");
            browser.awaitValue(NAMES, shown);
            builtInTimesAdvance(browser, "tick-" + attempt);
        });
    }

    private static void builtInTimesAdvance(HeadlessBrowser browser, String name) throws Exception {
        cluster.create(
                "/apis/batch/v1/namespaces/default/cronjobs",
                """
                {"metadata": {"name": "%s"}, "status": {"lastScheduleTime": "%s"}, "spec": {"schedule": "0 0 1 1 *", "jobTemplate": {
                  "spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "app:1"}]}}}}}}
                """
                        .formatted(name, ago(Duration.ofSeconds(20))));
        browser.open(cluster.uiUri("/list/batch/cronjobs"));
        awaitAdvance(browser, cell(name, "Last Schedule"));
    }

    @Test
    void theKeyboardFollowsTheCursorAndADeletionNamesItsObjects() throws Exception {
        cluster.visit((browser, attempt) -> {
            var prefix = "a" + (9 - attempt) + "-";
            var map = "{\"metadata\": {\"name\": \"" + prefix + "%d\"}}";
            for (int i = 1; i <= 4; i++) {
                cluster.create(MAPS, map.formatted(i));
            }
            cluster.open(browser, "/");
            browser.click(".kinds a[href$=configmaps]");
            browser.awaitText(".data-table", prefix + 4);
            var top = "document.querySelector('.data-table').getBoundingClientRect().top";
            var before = browser.evaluate(top);
            browser.press("j ");
            browser.awaitText("[aria-label=Selected]", "1 selected");
            assertThat(browser.evaluate(top)).isEqualTo(before);
            browser.click("td [aria-label=%s3]".formatted(prefix));
            browser.press("j");
            cluster.create(MAPS, map.formatted(0));
            browser.awaitText(".data-table", prefix + 0);
            browser.press(" ");
            browser.click("[aria-label=Selected] .danger");
            browser.awaitValue(
                    "document.querySelector('dialog .names')?.textContent",
                    "ConfigMap default/%s1\nConfigMap default/%1$s3\nConfigMap default/%1$s4"
                            .formatted(prefix));
            browser.click("dialog [type=button]");
            browser.press("k" + ENTER);
            browser.awaitText(".object h1", prefix + 3);
        });
    }

    @Test
    void eventsAreReadableAndAPhoneShowsContentFirst() throws Exception {
        cluster.create(
                "/api/v1/namespaces/default/events",
                """
                {"metadata": {"name": "odd"}, "type": "Warning", "reason": "FailedScheduling", "message": "no node fits",
                 "involvedObject": {"apiVersion": "v1", "kind": "Pod", "namespace": "default", "name": "%s"}}
                """
                        .formatted("long-".repeat(12) + "name"));
        cluster.visit((browser, attempt) -> {
            cluster.open(browser, "/list/core/events");
            browser.screenshot(1280, 800);
            browser.awaitValue(
                    "document.querySelector('.data-table"
                            + " td:last-child')?.getBoundingClientRect().left < 1100",
                    "true");
            browser.click("td a");
            browser.awaitText(".object .notice", "FailedScheduling no node fits");
            browser.screenshot(390, 800);
            browser.awaitValue(
                    "document.querySelector('main').getBoundingClientRect().top < 60", "true");
            browser.click(".top .menu");
            browser.click(".kinds a[href$=services]");
            browser.awaitValue("document.querySelector('main').offsetHeight > 0", "true");
            browser.awaitText("h1", "Services");
        });
    }

    @Test
    void thePageSaysWhatWasExaminedAndOffersOnlyWhatIsPermitted() throws Exception {
        var rbac = "/apis/rbac.authorization.k8s.io/v1/";
        cluster.create(
                rbac + "clusterroles",
                """
                {"metadata": {"name": "bob"}, "rules": [
                  {"apiGroups": ["", "apps"], "resources": ["namespaces", "pods", "deployments"], "verbs": ["get", "list", "watch", "patch"]}]}
                """);
        cluster.create(
                rbac + "clusterrolebindings",
                """
                {"metadata": {"name": "bob"}, "subjects": [{"kind": "User", "name": "bob", "apiGroup": "rbac.authorization.k8s.io"}],
                 "roleRef": {"kind": "ClusterRole", "name": "bob", "apiGroup": "rbac.authorization.k8s.io"}}
                """);
        new ShopNamespaceFixture(cluster).create("missing");
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.uiUri("/"));
            browser.type("#token", "secret-1");
            browser.click(".sign-in button");
            browser.click("#namespace [value=default]");
            browser.awaitText(".healthy", "Checked in the namespace default: Pods, Deployments.");
            browser.awaitText(".healthy", "you may not list them: Nodes, StatefulSets");
            browser.awaitValue(
                    "[...document.querySelectorAll('.kinds details[open] a')].map(each =>"
                            + " each.innerText)",
                    "Pods,Deployments,Namespaces");

            browser.evaluate("localStorage['kaptan.namespace'] = 'deleted'");
            browser.reload();
            browser.awaitText("main", "The namespace deleted does not exist.");
            browser.click("main button");
            browser.awaitText(".problems", "checkout");

            browser.open(cluster.uiUri("/object/apps/deployments/shop/checkout"));
            browser.awaitValue("document.querySelector('.actions')?.textContent", "Restart");
            browser.awaitText(".data-table", "checkout-");
            browser.press("j" + ENTER);
            browser.awaitText(".object h1", "checkout-");
            browser.evaluate("location.hash += '/shell'");
            browser.awaitText(".object", "You do not have permission to open a shell");
        });
    }
}
