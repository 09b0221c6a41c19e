package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.HeadlessBrowser;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs each action on an object, and kubectl on its twin in another namespace. */
@Tag("nightly")
class WebUiMatchesKubectlTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String APPS = "/apis/apps/v1/namespaces/%s/";
    private static final String TEMPLATE =
            """
            {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "app:%d"}]}}
            """;

    @TempDir Path folder;
    private WebUiDriver cluster;
    private HeadlessBrowser browser;
    private String ours;
    private String twins;

    @Test
    void everyActionHasTheEffectOrTheRefusalOfKubectl() throws Exception {
        try (var started = new WebUiDriver(folder)) {
            cluster = started;
            cluster.visit((opened, attempt) -> {
                browser = opened;
                ours = "ours-" + attempt;
                twins = "twins-" + attempt;
                createObjects(ours);
                createObjects(twins);
                cluster.open(browser, "/");
                workloads();
                pausedDeployment();
                cronJob();
                nodes();
                labelsAndDeletion();
            });
        }
    }

    private void workloads() throws Exception {
        for (var plural : List.of("deployments", "statefulsets", "daemonsets")) {
            open("apps/" + plural, ours, "web");
            if (!plural.equals("daemonsets")) {
                press("Scale");
                browser.type("dialog input", "2");
                confirm();
                compare(plural, "scale", plural + "/web", "--replicas=12");
            }
            press("Restart");
            confirm();
            compare(plural, "rollout", "restart", plural + "/web");
            press("Roll back");
            browser.click("dialog option");
            confirm();
            compare(plural, "rollout", "undo", plural + "/web", "--to-revision=1");
        }
        assertThat(state(ours, "deployments").toString())
                .contains("cause 1")
                .doesNotContain("cause 2");
    }

    private void pausedDeployment() throws Exception {
        for (var namespace : List.of(ours, twins)) {
            kubectl(namespace, "set", "image", "deployment/web", "main=app:2").orThrow();
            kubectl(namespace, "rollout", "pause", "deployment/web").orThrow();
        }
        open("apps/deployments", ours, "web");
        for (var action : Map.of("Restart", "restart", "Roll back", "undo").entrySet()) {
            press(action.getKey());
            awaitRefusal("is paused");
            assertThat(kubectl(twins, "rollout", action.getValue(), "deployment/web").errors())
                    .contains("paused");
        }
        select("apps/deployments");
        press("Restart");
        awaitRefusal("is paused");
        assertThat(state(ours, "deployments")).isEqualTo(state(twins, "deployments"));
    }

    private void cronJob() throws Exception {
        open("batch/cronjobs", ours, "web");
        for (var name : List.of("web-manual-first", "web-manual-again")) {
            press("Run now");
            confirm();
            compare("jobs", "create", "job", name, "--from=cronjob/web");
        }
        for (var action : List.of("Suspend", "Resume")) {
            press(action);
            confirm();
            compare(
                    "cronjobs",
                    "patch",
                    "cronjob/web",
                    "-p",
                    "{\"spec\": {\"suspend\": %s}}".formatted(action.equals("Suspend")));
        }
    }

    private void nodes() throws Exception {
        open("core/nodes", "-", ours);
        for (var action :
                List.of(Map.entry("Cordon", "cordon"), Map.entry("Uncordon", "uncordon"))) {
            press(action.getKey());
            confirm();
            kubectl(twins, action.getValue(), twins).orThrow();
            assertThat(nodeSpec(ours)).isEqualTo(nodeSpec(twins));
        }
        press("Drain");
        browser.click("dialog button.main");
        browser.awaitText("dialog", "The node is drained.");
        kubectl(twins, "drain", twins).orThrow();
        Polling.await("the cordon")
                .untilAsserted(() -> assertThat(nodeSpec(ours)).isEqualTo(nodeSpec(twins)));
        browser.click("dialog button");
    }

    private void labelsAndDeletion() throws Exception {
        select("batch/cronjobs");
        press("Label");
        browser.type("dialog input", "tier=db");
        awaitRefusal("already has the value web");
        assertThat(kubectl(twins, "label", "cronjob/web", "tier=db").errors())
                .contains("already has a value");
        press("Label");
        browser.type("dialog input", "tier=db old-");
        browser.click("dialog [type=checkbox]");
        confirm();
        compare("cronjobs", "label", "cronjob/web", "--overwrite", "tier=db", "old-");
        open("batch/cronjobs", ours, "web");
        press("Delete");
        confirm();
        compare("cronjobs", "delete", "cronjob/web");
    }

    private void open(String kind, String namespace, String name) throws Exception {
        browser.open(cluster.uiUri("/object/%s/%s/%s".formatted(kind, namespace, name)));
        browser.awaitValue("document.querySelector('.object > p a')?.hash", "#/list/" + kind);
    }

    private void select(String kind) throws Exception {
        browser.open(cluster.uiUri("/list/" + kind));
        browser.type("#filter", ours);
        browser.awaitText("h1", "1 of");
        browser.click("td [type=checkbox]");
    }

    private void press(String title) throws Exception {
        browser.awaitValue(
                "[...document.querySelectorAll('.actions > button')].filter(each => each.innerText === '%s').map(each => each.click()).length"
                        .formatted(title),
                "1");
    }

    private void confirm() throws Exception {
        browser.click("dialog form .bar button");
        browser.awaitValue("document.querySelector('dialog')", "null");
    }

    private void awaitRefusal(String message) throws Exception {
        browser.click("dialog form .bar button");
        browser.awaitText("dialog [role=alert]", message);
        browser.click("dialog [type=button]");
    }

    private ExternalCommand.Result kubectl(String namespace, String... args) {
        var all = new ArrayList<>(List.of(args));
        all.add("--namespace=" + namespace);
        return cluster.kubectl(all.toArray(String[]::new)).run(TIMEOUT);
    }

    private void compare(String plural, String... command) throws Exception {
        kubectl(twins, command).orThrow();
        assertThat((Object) state(ours, plural))
                .as("%s", List.of(command))
                .isEqualTo(state(twins, plural));
    }

    /** Returns the objects without what differs between twins. */
    private JsonNode state(String namespace, String plural) throws Exception {
        var group = plural.endsWith("jobs") ? "batch" : "apps";
        var items =
                Json.parse(
                                cluster.read(
                                        "/apis/%s/v1/namespaces/%s/%s"
                                                .formatted(group, namespace, plural)))
                        .path("items");
        items.forEach(item ->
                ((ObjectNode) item.path("metadata"))
                        .remove(
                                List.of(
                                        "managedFields",
                                        "resourceVersion",
                                        "generateName",
                                        "namespace")));
        return Json.parse(
                items.toString()
                        .replaceAll("[\\da-f]{8}(-[\\da-f]+){4}", "UID")
                        .replaceAll("\\d{4}-\\d\\d-\\d\\dT[^\"]+", "TIME")
                        .replaceAll("-manual-\\w{5}", "-manual-"));
    }

    private JsonNode nodeSpec(String name) throws Exception {
        return Json.parse(cluster.read("/api/v1/nodes/" + name)).path("spec");
    }

    private void createObjects(String namespace) throws Exception {
        var named = "{\"metadata\": {\"name\": \"%s\"}}".formatted(namespace);
        cluster.create("/api/v1/namespaces", named);
        cluster.create("/api/v1/nodes", named);
        for (var plural : List.of("deployments", "statefulsets", "daemonsets")) {
            var owner =
                    cluster.create(
                            APPS.formatted(namespace) + plural, object("web", 2, "", spec(2)));
            createRevision(owner, 1);
            createRevision(owner, 2);
        }
        cluster.create(
                "/apis/batch/v1/namespaces/" + namespace + "/cronjobs",
                """
                {"metadata": {"name": "web", "labels": {"tier": "web", "old": "yes"}}, "spec": {"schedule": "0 0 1 1 *", "jobTemplate": {
                  "metadata": {"name": "web", "labels": {"a": "b"}, "annotations": {"c": "d"}, "finalizers": ["example.com/hold"]},
                  "spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "main", "image": "app:1"}]}}}}}}
                """);
    }

    /** Creates what the workload's controller would have. */
    private void createRevision(JsonNode owner, int revision) throws Exception {
        var kind = Json.text(owner, "kind");
        var reference =
                """
                , "ownerReferences": [{"apiVersion": "apps/v1", "kind": "%s", "name": "web", "uid": "%s", "controller": true}]
                """
                        .formatted(kind, Json.text(owner, "metadata", "uid"));
        var template = owner.at("/spec/template").toString().replace("app:2", "app:" + revision);
        var data =
                """
                "revision": %d, "data": {"spec": {"template": {"$patch": "replace", %s}}
                """
                        .formatted(revision, template.substring(1));
        boolean isDeployment = kind.equals("Deployment");
        cluster.create(
                APPS.formatted(Json.text(owner, "metadata", "namespace"))
                        + (isDeployment ? "replicasets" : "controllerrevisions"),
                object(
                        "web-%d-%d".formatted(kind.length(), revision),
                        revision,
                        reference,
                        isDeployment ? spec(revision) : data));
    }

    private static String spec(int revision) {
        return "\"spec\": {\"selector\": {\"matchLabels\": {\"app\": \"web\"}}, \"template\": %s}"
                .formatted(TEMPLATE.formatted(revision));
    }

    private static String object(String name, int revision, String moreMetadata, String body) {
        return """
        {"metadata": {"name": "%s", "labels": {"app": "web"}, "annotations": {
          "deployment.kubernetes.io/revision": "%d", "kubernetes.io/change-cause": "cause %2$d"} %s}, %s}
        """
                .formatted(name, revision, moreMetadata, body);
    }
}
