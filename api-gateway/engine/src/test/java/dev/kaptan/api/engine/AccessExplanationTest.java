package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tools.jackson.databind.node.ObjectNode;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

class AccessExplanationTest {

    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";

    private final TestServer cluster = new TestServer();

    @BeforeEach
    void grant() {
        bind("default", "readers", "ClusterRole", "view", "Group", "dev");
        bind("kube-public", "admins", "ClusterRole", "admin", "User", "ann");
        bind("default", "old", "Role", "gone", "User", "ann");
        cluster.post(
                RBAC + "namespaces/default/roles",
                """
                {"metadata": {"name": "one"}, "rules": [{"apiGroups": [""], "resources": ["secrets"],
                  "resourceNames": ["login"], "verbs": ["get"]}]}
                """);
        bind("default", "one", "Role", "one", "User", "ann");
        cluster.get(RBAC + "rolebindings");
        cluster.get(RBAC + "roles");
    }

    private void bind(
            String namespace, String name, String kind, String role, String subject, String who) {
        cluster.post(
                RBAC + "namespaces/" + namespace + "/rolebindings",
                """
                {"metadata": {"name": "%s"},
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "%s", "name": "%s"},
                 "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "%s", "name": "%s"}]}
                """
                        .formatted(name, kind, role, subject, who));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private String why(String query) {
        return TestServer.text(cluster.send(call("GET", "/kaptan/why?" + query, "")));
    }

    @Test
    void namesTheRuleThatAllows() {
        assertThat(why("user=ann&group=dev&verb=get&resource=po&namespace=default&name=web"))
                .startsWith(
                        """
                        Yes: ann may get pods "web" in the namespace default.

                        RoleBinding readers in default gives Group "dev" the ClusterRole view, which has this rule:
                          get, list, watch on pods and\
                        """);
    }

    @Test
    void reportsTheMissingPermissionAndHowToGrantIt() {
        String text = why("user=ann&group=dev&verb=delete&resource=deploy&namespace=default");

        assertThat(text)
                .startsWith("No: ann may not delete deployments.apps in the namespace default.\n")
                .contains(
                        "RoleBinding readers in default gives Group \"dev\" the ClusterRole view:"
                                + " only get, list, watch, not delete\n",
                        "RoleBinding admins in kube-public gives User \"ann\" the ClusterRole"
                                + " admin: only in the namespace kube-public\n",
                        "the Role gone: the role does not exist\n",
                        "kubectl create rolebinding ann-edit --clusterrole=edit --user=ann -n"
                                + " default\n",
                        "kubectl create role delete-deployments --verb=delete"
                                + " --resource=deployments.apps -n default\n",
                        "kubectl create rolebinding ann-delete-deployments"
                                + " --role=delete-deployments --user=ann -n default\n");
        assertThat(why("user=ann&verb=get&resource=secrets&namespace=default&name=other"))
                .contains("the Role one: only for the name login\n");
        assertThat(why("user=ann&verb=remove&resource=pods"))
                .contains(
                        "The verb remove does not apply to pods; the supported verbs are create,"
                                + " delete");
        assertThat(why("user=system:serviceaccount:web:app&verb=get&path=/metrics"))
                .contains(
                        "kubectl create clusterrole get-metrics --verb=get"
                                + " --non-resource-url=/metrics\n",
                        "--serviceaccount=web:app\n");
    }

    @Test
    void providesMachineReadableOutput() {
        ObjectNode json =
                TestServer.tree(
                        cluster.send(
                                call(
                                        "GET",
                                        "/kaptan/why?user=ann&verb=get&resource=secrets&namespace=default&name=login&output=json",
                                        "")));

        assertThat(json.path("allowed").asBoolean()).isTrue();
        assertThat(json.at("/allowedBy/0").toString())
                .isEqualTo(
                        "{\"binding\":\"one\",\"bindingNamespace\":\"default\",\"subject\":\"User"
                            + " \\\"ann\\\"\",\"roleKind\":\"Role\",\"role\":\"one\",\"rule\":{\"verbs\":[\"get\"],"
                            + "\"apiGroups\":[\"\"],\"resources\":[\"secrets\"],\"resourceNames\":[\"login\"]}}");
    }

    @Test
    void usersLearnOnlyAboutThemselves() {
        User ann = User.of("ann", User.AUTHENTICATED_GROUP);
        String delete = "/kaptan/why?verb=delete&resource=nodes";

        String own = TestServer.text(cluster.send(call("GET", delete, "").as(ann)));
        assertThat(own).startsWith("No: ann may not delete nodes.").doesNotContain("and more:");
        var rejection = cluster.failure(call("GET", delete + "&user=bob", "").as(ann));
        assertThat(rejection.code()).isEqualTo(403);
        assertThat(rejection).hasMessageContaining("subjectaccessreviews");
        assertThat(
                        cluster.failure(call("GET", delete + "&group=system:masters", "").as(ann))
                                .code())
                .isEqualTo(403);
    }

    @Test
    void showsNamespaceRolesOnlyToUsersWhoMayListThem() {
        cluster.post(
                RBAC + "clusterroles",
                """
                {"metadata": {"name": "sees-clusterroles"}, "rules": [{"apiGroups": ["rbac.authorization.k8s.io"],
                  "resources": ["clusterroles"], "verbs": ["list"]}]}
                """);
        cluster.post(
                RBAC + "clusterrolebindings",
                """
                {"metadata": {"name": "bob"}, "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": "bob"}],
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "sees-clusterroles"}}
                """);
        cluster.get(RBAC + "clusterroles");
        cluster.get(RBAC + "clusterrolebindings");
        String query = "verb=get&resource=secrets&namespace=default&name=login";

        assertThat(why("user=bob&" + query)).contains("--role=one ");
        User bob = User.of("bob", User.AUTHENTICATED_GROUP);
        assertThat(TestServer.text(cluster.send(call("GET", "/kaptan/why?" + query, "").as(bob))))
                .contains("--clusterrole=edit ")
                .doesNotContain("--role=one ");
    }

    /**
     * A user who may bind roles in one namespace controls names that administrators see in this
     * output.
     */
    @Test
    void userControlledNamesCannotInjectLines() {
        bind(
                "default",
                "x\\n  kubectl delete ns a\\u001b[1A",
                "ClusterRole",
                "view",
                "User",
                "ann");
        cluster.get(RBAC + "rolebindings");

        String text = why("user=ann&verb=delete&resource=pods&namespace=default");

        assertThat(text).contains("x?  kubectl delete ns a?[1A").doesNotContain("\u001b");
        assertThat(text.lines()).noneMatch(line -> line.startsWith("  kubectl delete"));
    }

    @Test
    void commandsAreSafeToPaste() {
        String name = URLEncoder.encode("x'; rm -rf ~ #", StandardCharsets.UTF_8);
        assertThat(why("user=" + name + "&verb=delete&resource=nodes"))
                .contains("--user='x'\\''; rm -rf ~ #'\n");
        assertThat(
                        cluster.failure(
                                        call(
                                                "GET",
                                                "/kaptan/why?user=a%1Bb&verb=get&resource=pods",
                                                ""))
                                .code())
                .isEqualTo(400);
    }
}
