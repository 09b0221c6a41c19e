package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;

import org.junit.jupiter.api.Test;

import java.time.Clock;

/**
 * Tests upgrades from versions in which all controllers shared one user with all their permissions.
 */
class RetiredRolesTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String JOBS = "system:controller:job-controller";
    private static final String CRONS = "system:controller:cronjob-controller";
    private static final String INGRESSES = "system:controller:ingress-controller";

    @Test
    void theSharedControllerUserLosesItsPermissionsAtStartup() {
        var clock = Clock.systemUTC();
        var store = new InMemoryKeyValueStore(clock);
        var earlier = new TestServer(clock, store);
        earlier.post(RBAC + "/clusterroles", "{\"metadata\":{\"name\":\"" + INGRESSES + "\"}}");
        bind(earlier, INGRESSES, "true");
        earlier.delete(RBAC + "/clusterrolebindings/" + JOBS);
        bind(earlier, JOBS, "true");
        earlier.delete(RBAC + "/clusterrolebindings/" + CRONS);
        bind(earlier, CRONS, "false");
        earlier.server.close();
        try (var later = new TestServer(clock, store)) {
            assertThat(codeOf(later, "/clusterroles/" + INGRESSES)).isEqualTo(404);
            assertThat(codeOf(later, "/clusterrolebindings/" + INGRESSES)).isEqualTo(404);
            assertThat(subjects(later, JOBS))
                    .contains("\"job-controller\"")
                    .doesNotContain("system:kube-controller-manager");
            assertThat(subjects(later, CRONS))
                    .as("the owner forbade changes")
                    .contains("system:kube-controller-manager");
        }
    }

    private static void bind(TestServer server, String role, String autoUpdate) {
        server.post(
                RBAC + "/clusterrolebindings",
                """
                {"metadata": {
                   "name": "%1$s",
                   "annotations": {"rbac.authorization.kubernetes.io/autoupdate": "%2$s"}},
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%1$s"},
                 "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "system:kube-controller-manager"}]}
                """
                        .formatted(role, autoUpdate));
    }

    private static int codeOf(TestServer server, String path) {
        return server.failure(call("GET", RBAC + path, "")).code();
    }

    private static String subjects(TestServer server, String binding) {
        return server.get(RBAC + "/clusterrolebindings/" + binding).path("subjects").toString();
    }
}
