package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.RequestInfo;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

class ClaimStatusAuthorizationTest {

    private static final String CLAIMS =
            "/apis/resource.k8s.io/v1/namespaces/default/resourceclaims";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final String ALLOCATION =
            """
            {"allocation": {"devices": {"results": [{"request": "r", "driver": "a.example.com", "pool": "p", "device": "d"%s}]},
              "nodeSelector": {"nodeSelectorTerms": [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["n"]}]}]}}}
            """;
    private static final String ALLOCATE = ALLOCATION.formatted("");
    private static final String REPORT =
            "{\"devices\": [{\"driver\": \"a.example.com\", \"pool\": \"p\", \"device\": \"d\"}]}";

    private TestServer server;
    private int roles;

    @AfterEach
    void close() {
        server.close();
    }

    private void start(KubernetesRelease release) {
        server = new TestServer(release);
        server.post(
                CLAIMS,
                """
                {"metadata": {"name": "c"}, "spec": {"devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": "c"}}]}}}
                """);
    }

    private static User on(String node) {
        var account = User.serviceAccount("default", "driver");
        return new User(
                account.name(),
                "",
                account.groups(),
                Map.of("authentication.kubernetes.io/node-name", List.of(node)));
    }

    private void grant(String verb, String subresource, String name) {
        String role = "r" + roles++;
        server.post(
                RBAC + "clusterroles",
                """
                {"metadata": {"name": "%s"}, "rules": [{"apiGroups": ["resource.k8s.io"], "resources": ["resourceclaims/%s"], "verbs": ["%s"], "resourceNames": [%s]}]}
                """
                        .formatted(
                                role, subresource, verb, name.isEmpty() ? "" : '"' + name + '"'));
        server.post(
                RBAC + "clusterrolebindings",
                """
                {"metadata": {"name": "%1$s"}, "roleRef": {"kind": "ClusterRole", "name": "%1$s"}, "subjects": [{"kind": "Group", "name": "system:serviceaccounts"}]}
                """
                        .formatted(role));
        var access =
                new RequestInfo(
                        true,
                        verb,
                        "",
                        "resource.k8s.io",
                        "v1",
                        "",
                        "resourceclaims",
                        subresource,
                        name);
        Polling.await("the role")
                .until(() ->
                        server.server.authorizer().authorize(on("n"), access)
                                instanceof Authorizer.Decision.Allowed);
    }

    private static TestServer.Call patch(User user, String status) {
        return call("PATCH", CLAIMS + "/c/status", "{\"status\": " + status + "}")
                .typed("application/merge-patch+json")
                .as(user);
    }

    @Test
    void allocatingReservingAndDeallocatingNeedTheBindingPermissionForTheirVerb() {
        start(KubernetesRelease.V1_36);
        grant("update", "binding", "");
        var refusal = server.failure(patch(on("n"), ALLOCATE));
        assertThat(refusal.code()).isEqualTo(422);
        assertThat(refusal)
                .hasMessageContaining(
                        "requires resource=\"resourceclaims/binding\", verb=\"patch\"");

        server.send(patch(TestServer.ADMIN, ALLOCATE));
        var reserve =
                patch(
                        on("n"),
                        "{\"reservedFor\": [{\"resource\": \"pods\", \"name\": \"p\", \"uid\":"
                                + " \"u\"}]}");
        assertThat(server.failure(reserve)).hasMessageContaining("resourceclaims/binding");
        assertThat(server.failure(patch(on("n"), "{\"allocation\": null}")))
                .hasMessageContaining("resourceclaims/binding");

        grant("patch", "binding", "");
        assertThat(TestServer.tree(server.send(reserve)).at("/status/reservedFor")).hasSize(1);
    }

    @Test
    void aDriverChangesOnlyItsOwnDevicesOnItsOwnNode() {
        start(KubernetesRelease.V1_36);
        server.send(patch(TestServer.ADMIN, ALLOCATE));
        grant("arbitrary-node:patch", "driver", "b.example.com");
        assertThat(server.failure(patch(on("n"), REPORT)))
                .hasMessageContaining("verb=\"[associated-node:patch arbitrary-node:patch]\"");

        grant("associated-node:patch", "driver", "a.example.com");
        assertThat(server.failure(patch(on("other"), REPORT)))
                .hasMessageContaining("verb=\"[arbitrary-node:patch]\"");
        server.send(patch(on("n"), REPORT));

        var remove = patch(on("other"), "{\"devices\": null}");
        assertThat(server.failure(remove)).hasMessageContaining("resourceclaims/driver");
        grant("arbitrary-node:patch", "driver", "a.example.com");
        assertThat(TestServer.tree(server.send(remove)).at("/status/devices")).isEmpty();
    }

    @Test
    void earlierReleasesNeedNoFurtherPermission() {
        start(KubernetesRelease.V1_35);

        assertThat(
                        TestServer.tree(server.send(patch(on("n"), ALLOCATE)))
                                .path("status")
                                .has("allocation"))
                .isTrue();
    }

    @Test
    void anAllocationGrantsAdminAccessOnlyInALabelledNamespace() {
        start(KubernetesRelease.DEFAULT);

        assertThat(
                        server.failure(
                                patch(
                                        TestServer.ADMIN,
                                        ALLOCATION.formatted(", \"adminAccess\": true"))))
                .hasMessageContaining(
                        "status.allocation.devices.results[0].adminAccess: Forbidden");
    }
}
