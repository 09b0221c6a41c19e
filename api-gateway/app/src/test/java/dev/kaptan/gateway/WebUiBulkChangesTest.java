package dev.kaptan.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** Tests bulk changes and node draining through the web UI. */
@Tag("nightly")
class WebUiBulkChangesTest {

    private static final String SETTINGS = "/api/v1/namespaces/default/configmaps";
    private static final String BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";

    @TempDir static Path folder;
    private static WebUiDriver cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster =
                new WebUiDriver(
                        folder, "--kaptan.gateway.disabled-admission-plugins=ServiceAccount");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void changesOnlyTheSelectedRows() throws Exception {
        cluster.visit((browser, attempt) -> {
            for (var name : new String[] {"one", "two", "three"}) {
                cluster.create(
                        SETTINGS, "{\"metadata\": {\"name\": \"%s-%d\"}}".formatted(name, attempt));
            }
            browser.open(cluster.loginLink());
            browser.open(cluster.uiUri("/list/core/configmaps"));
            browser.type("#filter", "-" + attempt);
            browser.click("td [aria-label=one-%d]".formatted(attempt));
            browser.click("td [aria-label=two-%d]".formatted(attempt));
            browser.awaitText("[aria-label=Selected]", "2 selected");
            browser.click("[aria-label=Selected] button");
            browser.type("dialog input", "tier=web");
            browser.click("dialog button.main");
            browser.type("#filter", " tier=web");
            browser.awaitText("h1", "2 of");

            browser.click("[aria-label=Selected] .danger");
            browser.awaitText("dialog", "Deletes 2 objects");
            browser.click("dialog .danger");
            browser.awaitText(".list", "Nothing matches.");
            assertThat(cluster.read(SETTINGS)).doesNotContain("one-" + attempt, "two-" + attempt);
            // The list may contain labeled objects from an aborted attempt.
            assertThat(cluster.read(SETTINGS + "/three-" + attempt))
                    .contains("\"uid\"", "three-" + attempt)
                    .doesNotContain("tier");
        });
    }

    @Test
    void offersOnlyPermittedActions() throws Exception {
        var roles = "/apis/rbac.authorization.k8s.io/v1/";
        cluster.create(SETTINGS, "{\"metadata\": {\"name\": \"shared\"}}");
        cluster.create(
                roles + "clusterroles",
                """
                {"metadata": {"name": "labels"}, "rules": [
                  {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["get", "list", "watch", "patch"]}]}
                """);
        cluster.create(
                roles + "clusterrolebindings",
                """
                {"metadata": {"name": "labels"}, "subjects": [{"kind": "User", "name": "bob", "apiGroup": "rbac.authorization.k8s.io"}],
                 "roleRef": {"kind": "ClusterRole", "name": "labels", "apiGroup": "rbac.authorization.k8s.io"}}
                """);
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.uiUri("/list/core/configmaps"));
            browser.type("#token", "secret-1");
            browser.click(".sign-in button");
            browser.click("td [aria-label=shared]");
            browser.awaitText("[aria-label=Selected]", "Label");
            assertThat(
                            browser.evaluate(
                                    "document.querySelector('[aria-label=Selected]').innerText"))
                    .doesNotContain("Delete");
        });
    }

    @Test
    void aNodeIsDrainedAsFarAsBudgetsAllow() throws Exception {
        cluster.visit((browser, attempt) -> {
            var node = "node-" + attempt;
            cluster.create("/api/v1/nodes", "{\"metadata\": {\"name\": \"%s\"}}".formatted(node));
            createPod("free", node);
            createPod("held", node);
            cluster.create(
                    BUDGETS,
                    """
                    {"metadata": {"name": "%s"}, "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "held-%1$s"}}},
                     "status": {"observedGeneration": 1, "disruptionsAllowed": 0, "currentHealthy": 1, "desiredHealthy": 1, "expectedPods": 1}}
                    """
                            .formatted(node));
            browser.open(cluster.loginLink());
            browser.open(cluster.uiUri("/object/core/nodes/-/" + node));
            browser.click(".actions button:nth-of-type(2)");
            browser.awaitText("dialog", "evicts 2 Pods");
            browser.click("dialog button.main");
            browser.awaitText("dialog", "1 of 2 Pods evicted.");
            browser.awaitText(".blocked", "violate the pod's disruption budget");
            assertThat(cluster.read("/api/v1/nodes/" + node)).contains("\"unschedulable\":true");

            cluster.patch(
                    BUDGETS + "/" + node + "/status", "{\"status\": {\"disruptionsAllowed\": 1}}");
            browser.awaitText("dialog", "The node is drained.");
        });
    }

    /** Creates a Pod that a controller would recreate elsewhere. */
    private static void createPod(String name, String node) throws Exception {
        cluster.create(
                "/api/v1/namespaces/default/pods",
                """
                {"metadata": {"name": "%s-%s", "labels": {"app": "%1$s-%2$s"}, "ownerReferences": [
                   {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "1", "controller": true}]},
                 "spec": {"nodeName": "%2$s", "terminationGracePeriodSeconds": 0, "containers": [{"name": "main", "image": "app:1"}]},
                 "status": %s}
                """
                        .formatted(name, node, ShopNamespaceFixture.RUNNING));
    }

    @Test
    void portsShowCommandsAndResponsesAreRenderedAsText() throws Exception {
        cluster.create(
                "/api/v1/namespaces/default/services",
                "{\"metadata\": {\"name\": \"web\"}, \"spec\": {\"ports\": [{\"port\": 80}]}}");
        cluster.visit((browser, attempt) -> {
            browser.open(cluster.loginLink());
            browser.open(cluster.uiUri("/object/core/services/default/web"));
            browser.awaitText(".ports", "kubectl port-forward -n default service/web 8080:80");
            browser.click(".ports dd > button");
            browser.awaitText(".response", "no endpoints available");
        });
    }
}
