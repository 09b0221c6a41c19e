package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.HeadlessBrowser;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;

import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;

/**
 * Tests the web UI's actions on a single object, its log view, and an object of the maximum size.
 */
@Tag("nightly")
class WebUiActionsTest {

    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String BATCH = "/apis/batch/v1/namespaces/default/";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final int LINES = 10_000;

    @TempDir static Path folder;

    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = WebUiDriver.withNode(folder, WebUiActionsTest::log);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    /** Serves one log line per container, each with a different timestamp. */
    private static void log(String head, InputStream in, OutputStream out) throws Exception {
        var container = head.split("[ ?]")[1].replaceFirst(".*/", "");
        var second = container.equals("proxy") ? 1 : 2;
        var line = "2026-01-01T00:00:0%dZ written by %s\n".formatted(second, container);
        FakeKubelet.write(
                out,
                "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
                        .formatted(line.length(), line));
    }

    private static void press(HeadlessBrowser browser, int button) throws Exception {
        browser.click(".actions button:nth-of-type(%d)".formatted(button));
    }

    private static void confirm(HeadlessBrowser browser) throws Exception {
        browser.click("dialog button.main");
        browser.awaitValue("document.querySelector('dialog') === null", "true");
    }

    @Test
    void logsOfAllContainersAreShownInTimeOrder() throws Exception {
        cluster.create(
                CORE + "pods",
                """
                {"metadata": {"name": "two"}, "spec": {"nodeName": "node-1", "containers": [
                  {"name": "app", "image": "app:1"}, {"name": "proxy", "image": "proxy:1"}]}}
                """);
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/core/pods/default/two/logs"));
            browser.awaitText(".log", "written by app");
            browser.click("select option[value='*']");
            browser.awaitText(".log", "proxy | written by proxy\napp | written by app");
        });
    }

    @Test
    void aDeploymentIsScaledRestartedAndRolledBackToAnyRevision() throws Exception {
        cluster.visit((browser, attempt) -> {
            var name = "web-" + attempt;
            var created = cluster.create(APPS + "deployments", workload(name, "app:3", 3));
            for (int revision = 1; revision <= 3; revision++) {
                var set = workload(name + "-" + revision, "app:" + revision, revision);
                cluster.create(APPS + "replicasets", owned(set, "Deployment", created, name));
            }
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/apps/deployments/default/" + name));

            press(browser, 1);
            browser.type("dialog input", "2"); // appended to the existing 1
            confirm(browser);
            assertThat(read(APPS + "deployments/" + name).at("/spec/replicas").asInt())
                    .isEqualTo(12);

            press(browser, 2);
            confirm(browser);
            assertThat(cluster.read(APPS + "deployments/" + name)).contains("restartedAt");

            press(browser, 3);
            browser.awaitText("dialog option", "2: app:2");
            browser.click("dialog option[value='1']");
            confirm(browser);
            var back = read(APPS + "deployments/" + name);
            assertThat(image(back)).isEqualTo("app:1");
            assertThat(back.toString()).doesNotContain("pod-template-hash");
        });
    }

    @Test
    void aStatefulSetIsRolledBack() throws Exception {
        cluster.visit((browser, attempt) -> {
            var name = "db-" + attempt;
            var created = cluster.create(APPS + "statefulsets", workload(name, "db:2", 1));
            for (int revision = 1; revision <= 2; revision++) {
                var template = Json.parse(workload(name, "db:" + revision, 1)).at("/spec/template");
                var kept =
                        """
                        {"metadata": {"name": "%s-%d", "labels": {"app": "%1$s"}}, "revision": %2$d,
                         "data": {"spec": {"template": %s}}}
                        """
                                .formatted(
                                        name,
                                        revision,
                                        template.toString()
                                                .replaceFirst("\\{", "{\"\\$patch\":\"replace\","));
                cluster.create(
                        APPS + "controllerrevisions", owned(kept, "StatefulSet", created, name));
            }
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/apps/statefulsets/default/" + name));
            press(browser, 3);
            browser.awaitText("dialog option", "1: db:1");
            confirm(browser);
            assertThat(image(read(APPS + "statefulsets/" + name))).isEqualTo("db:1");
        });
    }

    @Test
    void aCronJobCanBeTriggeredManually() throws Exception {
        cluster.create(
                BATCH + "cronjobs",
                """
                {"metadata": {"name": "tick"}, "spec": {"schedule": "0 0 1 1 *", "jobTemplate": {"spec": {"template": {
                  "spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "app:1"}]}}}}}}
                """);
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/batch/cronjobs/default/tick"));
            press(browser, 1);
            confirm(browser);
            assertThat(cluster.read(BATCH + "jobs")).contains("\"name\":\"tick-manual-");
        });
    }

    @Test
    void aOneMegabyteObjectIsShownAndEditedInFull() throws Exception {
        var line = "x".repeat(98) + "\\n";
        cluster.create(
                CORE + "configmaps",
                "{\"metadata\": {\"name\": \"large\"}, \"data\": {\"text\": \"%s\"}}"
                        .formatted(line.repeat(LINES)));
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.awaitText(".overview", "Overview");
            browser.open(cluster.uiUri("/object/core/configmaps/default/large/yaml"));
            browser.awaitValue(
                    "(document.querySelector('.yaml pre')?.textContent.match(/x{98}/g) ??"
                            + " []).length",
                    String.valueOf(LINES));
            browser.click("#edit");
            browser.click("#preview");
            browser.awaitText(".yaml", "No changes.");
        });
    }

    private static JsonNode read(String path) throws Exception {
        return Json.parse(cluster.read(path));
    }

    private static String image(JsonNode workload) {
        return workload.at("/spec/template/spec/containers/0/image").asString();
    }

    private static String workload(String name, String image, int revision) {
        var app = name.replaceFirst("(-\\d+)-\\d+$", "$1");
        return """
        {"metadata": {"name": "%s", "labels": {"app": "%s"}, "annotations": {"deployment.kubernetes.io/revision": "%d"}},
         "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "%2$s"}}, "template": {
           "metadata": {"labels": {"app": "%2$s", "pod-template-hash": "%3$d"}},
           "spec": {"containers": [{"name": "main", "image": "%s"}]}}}}
        """
                .formatted(name, app, revision, image);
    }

    private static String owned(String object, String kind, JsonNode owner, String name) {
        var owners =
                "\"ownerReferences\": [{\"apiVersion\": \"apps/v1\", \"kind\": \"%s\", \"name\": \"%s\", \"uid\": \"%s\"}], "
                        .formatted(kind, name, owner.at("/metadata/uid").asString());
        return object.replaceFirst("\"metadata\": \\{", "\"metadata\": {" + owners);
    }
}
