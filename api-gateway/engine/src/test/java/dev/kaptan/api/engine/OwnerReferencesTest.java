package dev.kaptan.api.engine;

import static dev.kaptan.api.engine.TestServer.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.TestServer.Call;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.admission.podsecurity.PodSecurityConfig;
import dev.kaptan.api.engine.storage.InMemoryKeyValueStore;
import dev.kaptan.plugin.authentication.User;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.Clock;
import java.util.Set;

/** Tests who may set owner references and block an owner's deletion. */
class OwnerReferencesTest {

    private static final String PLUGIN = "OwnerReferencesPermissionEnforcement";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
    private static final User ANN = User.of("ann", User.AUTHENTICATED_GROUP);
    private static final String NOT_DELETABLE =
            "configmaps \"m\" is forbidden: cannot set an ownerRef on a resource you can't delete:"
                    + " , <nil>";
    private static final String NOT_FINALIZABLE =
            "configmaps \"m\" is forbidden: cannot set blockOwnerDeletion if an ownerReference"
                    + " refers to a resource you can't set finalizers on: , <nil>";

    private final TestServer cluster = server(Set.of(PLUGIN));
    private int grants;

    private static TestServer server(Set<String> enabled) {
        Clock clock = Clock.systemUTC();
        return new TestServer(
                clock,
                new InMemoryKeyValueStore(clock),
                new AdmissionConfig(enabled, Set.of(), PodSecurityConfig.PRIVILEGED));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private void grant(String group, String resource, String... verbs) {
        grant(cluster, group, resource, verbs);
    }

    private void grant(TestServer to, String group, String resource, String... verbs) {
        String name = "r" + grants++;
        to.post(
                RBAC + "clusterroles",
                """
                {"metadata": {"name": "%s"},
                 "rules": [{"apiGroups": ["%s"], "resources": ["%s"], "verbs": ["%s"]}]}
                """
                        .formatted(name, group, resource, String.join("\", \"", verbs)));
        to.post(
                RBAC + "clusterrolebindings",
                """
                {"metadata": {"name": "%s"}, "subjects": [{"kind": "User", "name": "ann"}],
                 "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "%s"}}
                """
                        .formatted(name, name));
        to.get(RBAC + "clusterroles");
        to.get(RBAC + "clusterrolebindings");
    }

    private static String owner(String apiVersion, String kind, String more) {
        return "{\"apiVersion\": \"%s\", \"kind\": \"%s\", \"name\": \"o\", \"uid\": \"u-%s\"%s}"
                .formatted(apiVersion, kind, kind, more);
    }

    private static String blocking(String apiVersion, String kind) {
        return owner(apiVersion, kind, ", \"blockOwnerDeletion\": true");
    }

    private static String map(String... owners) {
        return "{\"metadata\": {\"name\": \"m\", \"ownerReferences\": ["
                + String.join(", ", owners)
                + "]}}";
    }

    private static Call create(String... owners) {
        return call("POST", MAPS, map(owners)).as(ANN);
    }

    private static Call update(String... owners) {
        return call("PATCH", MAPS + "/m", map(owners))
                .typed("application/merge-patch+json")
                .as(ANN);
    }

    @Test
    void isDisabledByDefault() {
        try (var usual = server(Set.of())) {
            grant(usual, "", "configmaps", "create");
            assertThat(TestServer.code(usual.send(create(blocking("v1", "Pod"))))).isEqualTo(201);
        }
        assertThatThrownBy(() ->
                        new AdmissionConfig(
                                Set.of(PLUGIN), Set.of(PLUGIN), PodSecurityConfig.PRIVILEGED))
                .hasMessageContaining("cannot be both enabled and disabled");
        assertThatThrownBy(() -> server(Set.of("Unicorn")))
                .hasMessageContaining("cannot enable unknown admission plugin Unicorn");
    }

    @Test
    void blockingAnOwnerRequiresPermissionOnItsFinalizers() {
        grant("", "configmaps", "create", "update", "patch", "delete");

        assertThat(cluster.failure(create(blocking("apps/v1", "Deployment"))))
                .hasMessage(NOT_FINALIZABLE);
        cluster.send(create(owner("apps/v1", "Deployment", "")));
        assertThat(cluster.failure(update(blocking("apps/v1", "Deployment"))))
                .hasMessage(NOT_FINALIZABLE);

        grant("apps", "deployments/finalizers", "update");
        cluster.send(update(blocking("apps/v1", "Deployment")));
        assertThat(
                        cluster.failure(
                                update(blocking("apps/v1", "Deployment"), blocking("v1", "Node"))))
                .hasMessage(NOT_FINALIZABLE);
    }

    /** An existing blocking reference may be kept or removed. */
    @Test
    void existingReferencesRequireNoPermission() {
        grant("", "configmaps", "create", "update", "patch", "delete");
        cluster.post(MAPS, map(blocking("v1", "Node")));

        cluster.send(update(blocking("v1", "Node"), owner("v1", "Pod", "")));
        cluster.send(update(owner("v1", "Node", "")));
        assertThat(cluster.failure(update(blocking("v1", "Node")))).hasMessage(NOT_FINALIZABLE);
    }

    @Test
    void changingOwnersRequiresDeletePermission() {
        grant("", "configmaps", "create", "update", "patch");

        cluster.send(create(owner("v1", "Pod", "")));
        assertThat(cluster.failure(update())).hasMessage(NOT_DELETABLE);
        assertThat(cluster.failure(update(owner("v1", "Pod", ", \"controller\": true"))))
                .hasMessage(NOT_DELETABLE);
        cluster.send(
                call("PATCH", MAPS + "/m", "{\"data\": {\"a\": \"1\"}}")
                        .typed("application/merge-patch+json")
                        .as(ANN));
        grant("", "configmaps", "delete");
        cluster.send(update());
    }

    @Test
    void blockingAnUnknownKindRequiresWildcardFinalizerPermission() {
        grant("", "configmaps", "create");
        var unknown = create(blocking("example.com/v1", "Unicorn"));

        assertThat(cluster.failure(unknown))
                .hasMessage(
                        "configmaps \"m\" is forbidden: cannot set blockOwnerDeletion in this case"
                                + " because cannot find RESTMapping for APIVersion example.com/v1"
                                + " Kind Unicorn: no matches for kind \"Unicorn\" in version"
                                + " \"example.com/v1\"");
        grant("*", "*/finalizers", "update");
        cluster.send(unknown);
    }
}
