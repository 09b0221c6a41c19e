package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;
import static dev.kaptan.api.engine.TestServer.code;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfoFactory;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RbacTest {

    private static final User SCHEDULER =
            User.of("system:kube-scheduler", User.AUTHENTICATED_GROUP);
    private static final User CONTROLLERS =
            User.of("system:kube-controller-manager", User.AUTHENTICATED_GROUP);
    private static final User DEPLOYMENTS =
            User.of(
                    "system:serviceaccount:kube-system:deployment-controller",
                    "system:serviceaccounts",
                    User.AUTHENTICATED_GROUP);
    private static final User NODE =
            User.of("system:node:n1", "system:nodes", User.AUTHENTICATED_GROUP);
    private static final User JANE = User.of("jane", "devs", User.AUTHENTICATED_GROUP);
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    private final TestServer cluster = new TestServer();

    @AfterEach
    void close() {
        cluster.close();
    }

    private Decision decide(User user, String method, String path) {
        var info = RequestInfoFactory.parse(method, path, QueryParameters.NONE);
        return cluster.server.authorizer().authorize(user, info);
    }

    private void allows(User user, String method, String path) {
        assertThat(decide(user, method, path)).isInstanceOf(Decision.Allowed.class);
    }

    private void denies(User user, String method, String path) {
        assertThat(decide(user, method, path)).isInstanceOf(Decision.NoOpinion.class);
    }

    /** Roles are read from the watch cache; a list after the write waits for it to catch up. */
    private void awaitCacheSync() {
        for (String plural :
                new String[] {"clusterroles", "roles", "clusterrolebindings", "rolebindings"}) {
            cluster.get(RBAC + "/" + plural);
        }
    }

    private void bind(String namespace, String kind, String role, String subject) {
        cluster.post(
                RBAC + "/namespaces/" + namespace + "/rolebindings",
                "{\"metadata\":{\"generateName\":\"b-\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"%s\",\"name\":\"%s\"},\"subjects\":[%s]}"
                        .formatted(kind, role, subject));
        awaitCacheSync();
    }

    private static String user(String name) {
        return "{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"User\",\"name\":\"%s\"}"
                .formatted(name);
    }

    @Test
    void nodesWatchOnlyTheConfigMapOfClusterDns() {
        awaitCacheSync();
        allows(NODE, "GET", "/api/v1/watch/namespaces/kube-system/configmaps/kube-dns");
        denies(NODE, "GET", "/api/v1/watch/namespaces/kube-system/configmaps/other");
        denies(NODE, "PUT", "/api/v1/namespaces/kube-system/configmaps/kube-dns");
    }

    @Test
    void givesEachServiceWhatItNeedsAndNoMore() {
        awaitCacheSync();
        allows(SCHEDULER, "POST", "/api/v1/namespaces/a/pods/p/binding");
        allows(SCHEDULER, "GET", "/api/v1/nodes");
        denies(SCHEDULER, "POST", "/api/v1/namespaces/a/pods");
        denies(SCHEDULER, "GET", "/api/v1/secrets");
        allows(CONTROLLERS, "GET", "/api/v1/secrets");
        allows(CONTROLLERS, "POST", "/api/v1/namespaces/kube-system/serviceaccounts/x/token");
        denies(CONTROLLERS, "POST", "/api/v1/namespaces/a/pods");
        denies(CONTROLLERS, "PUT", "/apis/apps/v1/namespaces/a/deployments/d/status");
        allows(DEPLOYMENTS, "PUT", "/apis/apps/v1/namespaces/a/deployments/d/status");
        denies(DEPLOYMENTS, "POST", "/api/v1/namespaces/a/pods");
        denies(CONTROLLERS, "POST", "/api/v1/namespaces/a/pods/p/binding");
        denies(CONTROLLERS, "POST", RBAC + "/clusterroles");
        allows(NODE, "PATCH", "/api/v1/nodes/n1/status");
        denies(NODE, "POST", "/api/v1/namespaces/a/serviceaccounts/x/token");
        denies(NODE, "POST", "/apis/apps/v1/namespaces/a/deployments");
        allows(JANE, "GET", "/api");
        denies(JANE, "GET", "/api/v1/namespaces/default/pods");
        denies(User.anonymous(), "GET", "/api");
        allows(User.anonymous(), "GET", "/version");
    }

    @Test
    void letsMastersDoEverything() {
        assertThat(decide(TestServer.ADMIN, "DELETE", "/api/v1/nodes/n1"))
                .isEqualTo(new Decision.Allowed(""));
    }

    @Test
    void reportsWhichBindingAllows() {
        bind("default", "ClusterRole", "view", user("jane"));
        var decision = (Decision.Allowed) decide(JANE, "GET", "/api/v1/namespaces/default/pods");
        assertThat(decision.reason())
                .matches(
                        "RBAC: allowed by RoleBinding \"b-.{5}/default\" of ClusterRole \"view\" to"
                                + " User \"jane\"");
        denies(JANE, "GET", "/api/v1/namespaces/kube-system/pods");
        denies(JANE, "GET", "/api/v1/namespaces/default/secrets");
    }

    @Test
    void aggregatesRoles() {
        bind("default", "ClusterRole", "admin", user("jane"));
        allows(JANE, "GET", "/api/v1/namespaces/default/pods");
        allows(JANE, "POST", "/api/v1/namespaces/default/pods");
        allows(JANE, "POST", RBAC + "/namespaces/default/roles");
        denies(JANE, "POST", RBAC + "/clusterroles");
    }

    @Test
    void anUnreadableStoredRoleDoesNotAffectOthers() {
        var odd =
                "{\"metadata\":{\"name\":\"odd\"},\"aggregationRule\":{\"clusterRoleSelectors\":[{\"matchExpressions\":[{\"key\":\"a\"}]}]}}";
        cluster.store.put("/registry/clusterroles/odd", odd.getBytes(UTF_8), 0);
        bind("default", "ClusterRole", "view", user("jane"));
        allows(JANE, "GET", "/api/v1/namespaces/default/pods");
    }

    @Test
    void tracksCreatedAndDeletedBindings() {
        denies(JANE, "GET", "/api/v1/namespaces/default/pods");
        bind("default", "ClusterRole", "view", user("jane"));
        allows(JANE, "GET", "/api/v1/namespaces/default/pods");
        cluster.delete(RBAC + "/namespaces/default/rolebindings");
        awaitCacheSync();
        denies(JANE, "GET", "/api/v1/namespaces/default/pods");
    }

    @Test
    void preventsGrantingPermissionsTheUserLacks() {
        bind("default", "ClusterRole", "admin", user("jane"));
        String role =
                "{\"metadata\":{\"name\":\"r\"},\"rules\":[{\"apiGroups\":[\"\"],\"resources\":[\"%s\"],\"verbs\":[\"get\"]}]}";
        cluster.send(
                call("POST", RBAC + "/namespaces/default/roles", role.formatted("pods")).as(JANE));
        var failure =
                cluster.failure(
                        call("POST", RBAC + "/namespaces/default/roles", role.formatted("nodes"))
                                .as(JANE));
        assertThat(failure.code()).isEqualTo(403);
        assertThat(failure.getMessage())
                .contains(
                        "user \"jane\" (groups=[\"devs\" \"system:authenticated\"]) is attempting"
                                + " to grant RBAC permissions not currently held:")
                .contains("{APIGroups:[\"\"], Resources:[\"nodes\"], Verbs:[\"get\"]}");
        var binding =
                "{\"metadata\":{\"name\":\"b\"},\"roleRef\":{\"apiGroup\":\"rbac.authorization.k8s.io\",\"kind\":\"ClusterRole\",\"name\":\"cluster-admin\"},\"subjects\":["
                        + user("jane")
                        + "]}";
        assertThat(
                        cluster.failure(
                                        call(
                                                        "POST",
                                                        RBAC + "/namespaces/default/rolebindings",
                                                        binding)
                                                .as(JANE))
                                .code())
                .isEqualTo(403);
    }

    @Test
    void servesAccessReviews() {
        bind("default", "ClusterRole", "view", user("jane"));
        var self =
                cluster.send(
                        call(
                                        "POST",
                                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                                        "{\"spec\":{\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"pods\",\"namespace\":\"default\"}}}")
                                .as(JANE));
        assertThat(Json.at(TestServer.tree(self), "status", "allowed").asBoolean()).isTrue();
        var other =
                cluster.post(
                        "/apis/authorization.k8s.io/v1/subjectaccessreviews",
                        "{\"spec\":{\"user\":\"joe\",\"resourceAttributes\":{\"verb\":\"get\",\"resource\":\"pods\",\"namespace\":\"default\"}}}");
        assertThat(Json.at(other, "status", "allowed").asBoolean()).isFalse();
        var rules =
                TestServer.tree(
                        cluster.send(
                                call(
                                                "POST",
                                                "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
                                                "{\"spec\":{\"namespace\":\"default\"}}")
                                        .as(JANE)));
        assertThat(rules.path("status").path("resourceRules")).isNotEmpty();
        var whoami =
                TestServer.tree(
                        cluster.send(
                                call(
                                                "POST",
                                                "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                                                "{}")
                                        .as(JANE)));
        assertThat(Json.text(whoami, "status", "userInfo", "username")).isEqualTo("jane");
    }

    @Test
    void onlyAuthenticatedUsersReadTheDocumentsForGenerators() {
        for (var path : new String[] {"/v3/api-docs", "/v3/api-docs/apis/apps/v1"}) {
            allows(JANE, "GET", path);
            denies(User.of("system:anonymous", "system:unauthenticated"), "GET", path);
        }
    }

    @Test
    void keepsDefaultRolesThatUsersExtended() {
        cluster.send(
                call(
                                "PATCH",
                                RBAC + "/clusterroles/system:discovery",
                                "{\"rules\":[{\"nonResourceURLs\":[\"/extra\"],\"verbs\":[\"get\"]}]}")
                        .typed("application/merge-patch+json"));
        var again = new TestServer(java.time.Clock.systemUTC(), cluster.store);
        assertThat(again.get(RBAC + "/clusterroles/system:discovery").path("rules")).hasSize(2);
        again.server.close();
    }

    @Test
    void reviewsAreNotAvailableAsTables() {
        var table = "application/json;as=Table;v=v1;g=meta.k8s.io";
        var review =
                call(
                        "POST",
                        "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                        "{\"spec\":{\"nonResourceAttributes\":{\"path\":\"/\",\"verb\":\"get\"}}}");
        assertThat(cluster.failure(review.accepting(table)).code()).isEqualTo(406);
        assertThat(code(cluster.send(review.accepting(table + ",application/json"))))
                .isEqualTo(201);
    }
}
