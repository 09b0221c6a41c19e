package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Frames;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Verifies that privilege escalation attempts fail. */
class PrivilegeEscalationTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
    private static final String MERGE = "application/merge-patch+json";
    private static final User JANE = User.of("jane", User.AUTHENTICATED_GROUP);

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Grants Jane cluster-wide permissions. */
    private void grant(String group, String resource, String verbs) {
        cluster.post(
                RBAC + "/clusterroles",
                "{\"metadata\":{\"name\":\"janes\"},\"rules\":[{\"apiGroups\":[\"%s\"],\"resources\":[\"%s\"],\"verbs\":[%s]}]}"
                        .formatted(group, resource, verbs));
        cluster.post(
                RBAC + "/clusterrolebindings",
                "{\"metadata\":{\"name\":\"janes\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"ClusterRole\",\"name\":\"janes\"},\"subjects\":[{\"kind\":\"User\",\"name\":\"jane\"}]}");
        cluster.get(RBAC + "/clusterroles");
        cluster.get(RBAC + "/clusterrolebindings");
    }

    private ApiException rejected(String method, String path, String body) {
        return cluster.failure(call(method, path, body).as(JANE));
    }

    @Test
    void aPutThatCreatesNeedsTheVerbCreate() {
        grant("coordination.k8s.io", "leases", "\"update\"");
        var failure = rejected("PUT", LEASES + "/l", "{\"metadata\":{\"name\":\"l\"}}");
        assertThat(failure)
                .hasMessage(
                        "leases.coordination.k8s.io \"l\" is forbidden: User \"jane\" cannot create"
                                + " resource \"leases\" in API group \"coordination.k8s.io\" in the"
                                + " namespace \"default\"");
    }

    @Test
    void aWebSocketIntoAPodNeedsTheVerbCreate() {
        grant("", "pods/*", "\"get\"");
        for (String stream : List.of("exec", "attach", "portforward")) {
            var failure = rejected("GET", "/api/v1/namespaces/default/pods/p/" + stream, "");
            assertThat(failure.code()).isEqualTo(403);
            assertThat(failure)
                    .hasMessageContaining("cannot create resource \"pods/" + stream + "\"");
        }
    }

    @Test
    void aWatchOfOneObjectShowsNoOther() throws Exception {
        for (String name : List.of("mine", "others")) {
            cluster.post(
                    "/api/v1/namespaces/default/configmaps",
                    "{\"metadata\":{\"name\":\"" + name + "\"}}");
        }
        var path = "/api/v1/watch/namespaces/default/configmaps/mine?timeoutSeconds=1";
        var watch = (ApiResponse.Watch) cluster.send(call("GET", path, ""));
        var seen = new RecordingSink();
        watch.frames().copyTo(seen);
        assertThat(seen.frames).singleElement().asString().contains("\"mine\"");
    }

    private static final class RecordingSink implements Frames.Sink {
        final List<String> frames = new ArrayList<>();

        @Override
        public void frame(byte[] json) throws IOException {
            frames.add(new String(json, StandardCharsets.UTF_8));
        }

        @Override
        public void flush() {}
    }

    @Test
    void anAggregationRuleRequiresAllPermissions() {
        grant("rbac.authorization.k8s.io", "clusterroles", "\"create\", \"update\"");
        var failure =
                rejected(
                        "POST",
                        RBAC + "/clusterroles",
                        "{\"metadata\":{\"name\":\"all\"},\"aggregationRule\":{\"clusterRoleSelectors\":[{\"matchLabels\":{\"a\":\"b\"}}]}}");
        assertThat(failure)
                .hasMessageEndingWith(
                        "must have cluster-admin privileges to use the aggregationRule");
    }

    @Test
    void anAggregationLabelRequiresHoldingTheRolesRules() {
        grant("rbac.authorization.k8s.io", "clusterroles", "\"patch\"");
        for (String role : List.of("cluster-admin", "edit")) {
            var label =
                    call(
                                    "PATCH",
                                    RBAC + "/clusterroles/" + role,
                                    "{\"metadata\":{\"labels\":{\"rbac.authorization.k8s.io/aggregate-to-view\":\"true\"}}}")
                            .typed(MERGE)
                            .as(JANE);
            assertThat(cluster.failure(label))
                    .hasMessageContaining(
                            "attempting to grant RBAC permissions not currently held");
        }
    }

    @Test
    void theGarbageCollectorMayChangeFinalizersOfAnyRole() {
        grant("rbac.authorization.k8s.io", "clusterroles", "\"patch\"");
        var finalizers = "{\"metadata\":{\"finalizers\":[\"example.com/kept\"]}}";
        var patch = call("PATCH", RBAC + "/clusterroles/cluster-admin", finalizers).typed(MERGE);
        assertThat(TestServer.code(cluster.send(patch.as(JANE)))).isEqualTo(200);
    }

    @Test
    void aRoleThatDoesNotExistYetCannotBeBound() {
        grant("rbac.authorization.k8s.io", "clusterrolebindings", "\"create\"");
        var failure =
                rejected(
                        "POST",
                        RBAC + "/clusterrolebindings",
                        "{\"metadata\":{\"name\":\"b\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"ClusterRole\",\"name\":\"later\"},\"subjects\":[{\"kind\":\"User\",\"name\":\"jane\"}]}");
        assertThat(failure)
                .hasMessage("clusterroles.rbac.authorization.k8s.io \"later\" not found");
    }

    @Test
    void rejectsAnInvalidSelectorThatWouldBreakAuthorization() {
        var role =
                "{\"metadata\":{\"name\":\"bad\"},\"aggregationRule\":{\"clusterRoleSelectors\":[{\"matchExpressions\":[{\"key\":\"a\",\"operator\":\"Is\"}]}]}}";
        assertThat(cluster.failure(call("POST", RBAC + "/clusterroles", role)).code())
                .isEqualTo(422);
    }
}
