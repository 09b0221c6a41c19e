package dev.kaptan.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.standalone.config.manifests.ManifestReconciler;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Tests that a cluster stays in sync with a manifest directory as users change it. */
@Tag("integration")
class ManifestDirectoryTest {

    @TempDir static Path directory;
    private static InProcessCluster cluster;

    @TempDir private Path folder;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.simulated(directory.resolve("data"), 1);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private ManifestsOptionHandler choice() {
        return new ManifestsOptionHandler(cluster.options().dataDirectory());
    }

    private ManifestReconciler startReconciler(Path desired) throws Exception {
        var reconciler =
                Objects.requireNonNull(
                        choice().createReconciler(List.of(desired), cluster::openAdminClient));
        reconciler.start();
        return reconciler;
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve(file), text);
    }

    private static String map(String namespace, String name, String value) {
        return """
        apiVersion: v1
        kind: ConfigMap
        metadata: {namespace: %s, name: %s}
        data: {value: "%s"}
        ---
        """
                .formatted(namespace, name, value);
    }

    private static @Nullable String value(String namespace, String name) {
        ConfigMap map = client().configMaps().inNamespace(namespace).withName(name).get();
        return map == null ? null : map.getData().get("value");
    }

    private static KubernetesClient client() {
        return cluster.client();
    }

    private static void await(String what, String namespace, String name, @Nullable String value) {
        TestCluster.await(
                what, () -> String.valueOf(value(namespace, name)), String.valueOf(value)::equals);
    }

    @Test
    void filesAreAppliedUpdatedAndPrunedAcrossRestarts() throws Exception {
        write("a.yaml", map("team", "one", "1") + map("team", "two", "1"));
        write("b.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: team}}");
        try (var reconciler = startReconciler(folder)) {
            assertThat(choice().lastReport()).containsExactly("3 objects from " + folder);
            assertThat(value("team", "two")).isEqualTo("1");

            write("a.yaml", map("team", "one", "2"));
            await("a change", "team", "one", "2");
            await("the end of an object", "team", "two", null);
        }
        Files.delete(folder.resolve("a.yaml"));
        write("c.yaml", map("team", "three", "1"));
        try (var reconciler = startReconciler(folder)) {
            assertThat(value("team", "one")).isNull();
            assertThat(value("team", "three")).isEqualTo("1");
        }
        assertThat(choice().createReconciler(List.of(), cluster::openAdminClient)).isNull();
        assertThat(value("team", "three")).isEqualTo("1");
        client().namespaces().withName("team").delete(); // the other tests would report it
    }

    @Test
    void errorsAreReportedByFileAndLineAndBlockNothingElse() throws Exception {
        write("a.yaml", map("default", "kept", "1"));
        try (var first = startReconciler(folder)) {
            assertThat(value("default", "kept")).isEqualTo("1");
        }
        write("a.yaml", map("default", "kept", "2") + "metadata: [\n");
        write(
                "b.yaml",
                """
                apiVersion: v1
                kind: Service
                metadata: {name: web, namespace: default}
                spec:
                  ports:
                  - port: 80
                    tragetPort: 8080
                ---
                apiVersion: example.org/v1
                kind: Unknown
                metadata: {name: x}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {generateName: x-}
                ---
                {apiVersion: v1, kind: "Line\\nBreak", metadata: {name: x}}
                """);
        write("c.yaml", map("default", "after", "1"));
        try (var reconciler = startReconciler(folder)) {
            assertThat(value("default", "after")).isEqualTo("1");
            assertThat(value("default", "kept")).as("of a file that cannot be read").isEqualTo("1");
            assertThat(choice().lastReport())
                    .hasSize(7)
                    .anyMatch(line ->
                            line.startsWith(
                                    "b.yaml:15: an object in a manifest directory must have"))
                    .anyMatch(line -> line.startsWith("a.yaml:7: "))
                    .anyMatch(line -> line.startsWith("b.yaml:7: ") && line.contains("tragetPort"))
                    .contains(
                            "b.yaml:9: no matches for kind \"Unknown\" in version"
                                    + " \"example.org/v1\"");
            write("a.yaml", map("default", "kept", "3"));
            Files.delete(folder.resolve("b.yaml"));
            await("a correction", "default", "kept", "3");
            TestCluster.await("a report without mistakes", this::reported, all -> all.size() == 1);
        }
    }

    /** Otherwise the most recently changed file would win, and deleting it would have no effect. */
    @Test
    void aDuplicateObjectIsReportedAndTheFirstFileWinsUntilDeleted() throws Exception {
        write("a.yaml", map("default", "shared", "a"));
        write("b.yaml", map("default", "shared", "b") + map("default", "own", "b"));
        try (var reconciler = startReconciler(folder)) {
            assertThat(choice().lastReport())
                    .containsExactly(
                            "2 objects from " + folder,
                            "b.yaml:3: ConfigMap shared is already defined in a.yaml, which takes"
                                    + " precedence");
            assertThat(value("default", "shared")).isEqualTo("a");
            assertThat(value("default", "own")).isEqualTo("b");
            Files.delete(folder.resolve("a.yaml"));
            await("the other file's", "default", "shared", "b");
            write("a.yaml", map("default", "shared", "c"));
            await("that of the first file", "default", "shared", "c");
        }
    }

    private List<String> reported() {
        try {
            return choice().lastReport();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void namespacesAndCrdsStayInTheReportUntilTheUserDeletesThem() throws Exception {
        write(
                "crd.yaml",
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: boats.example.com}
                spec:
                  group: example.com
                  names: {kind: Boat, plural: boats}
                  scope: Cluster
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                ---
                {apiVersion: example.com/v1, kind: Boat, metadata: {name: takka}}
                """);
        write(
                "role.yaml",
                """
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: rower}}
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: harbour}}
                ---
                {apiVersion: v1, kind: Namespace, metadata: {name: taken-over}}
                """);
        try (var reconciler = startReconciler(folder)) {
            assertThat(choice().lastReport()).containsExactly("5 objects from " + folder);
            assertThat(client().rbac().clusterRoles().withName("rower").get()).isNotNull();
            replaceWithUnmanagedNamespace("taken-over");
            write("none.yaml", "");
            Files.delete(folder.resolve("role.yaml"));
            Files.delete(folder.resolve("crd.yaml"));
            TestCluster.await(
                    "a report of no objects",
                    this::reported,
                    all -> all.getFirst().startsWith("0 objects"));
            assertThat(reported())
                    .containsExactly(
                            "0 objects from " + folder,
                            "role.yaml: kept Namespace harbour, which is in no file but holds data;"
                                    + " delete it with kubectl",
                            "crd.yaml: kept CustomResourceDefinition boats.example.com, which is in"
                                    + " no file but holds data; delete it with kubectl");
            assertThat(client().rbac().clusterRoles().withName("rower").get()).isNull();
            assertThat(
                            client().genericKubernetesResources("example.com/v1", "Boat")
                                    .list()
                                    .getItems())
                    .isEmpty();
            assertThat(exists("harbour")).isTrue();
            assertThat(exists("taken-over")).isTrue();

            client().namespaces().withName("harbour").delete();
            client().apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName("boats.example.com")
                    .delete();
            TestCluster.await(
                    "a report without them",
                    this::reported,
                    List.of("0 objects from " + folder)::equals);
        }
    }

    /** A terminating namespace does not count. */
    private static boolean exists(String namespace) {
        var found = client().namespaces().withName(namespace).get();
        return found != null && found.getMetadata().getDeletionTimestamp() == null;
    }

    private static void replaceWithUnmanagedNamespace(String namespace) {
        client().namespaces().withName(namespace).delete();
        TestCluster.await(
                "the end of " + namespace,
                () -> client().namespaces().withName(namespace).get() == null,
                gone -> gone);
        client().resource(
                        new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(namespace)
                                .endMetadata()
                                .build())
                .create();
    }

    /** As with an unmounted volume, whose mount point may be empty or missing. */
    @Test
    void aMissingDirectoryPrunesNothing() throws Exception {
        var place = Files.createDirectory(folder.resolve("mounted"));
        Files.writeString(place.resolve("a.yaml"), map("default", "mounted", "1"));
        try (var reconciler = startReconciler(place)) {
            assertThat(value("default", "mounted")).isEqualTo("1");

            var manifest = Files.readString(place.resolve("a.yaml"));
            Files.delete(place.resolve("a.yaml"));
            TestCluster.await(
                    "a report of an empty folder",
                    this::reported,
                    all -> all.getFirst().contains("has no manifests"));
            assertThat(value("default", "mounted")).isEqualTo("1");
            Files.writeString(place.resolve("a.yaml"), manifest);
            TestCluster.await(
                    "a report of its objects",
                    this::reported,
                    List.of("1 objects from " + place)::equals);
        }
        Files.delete(place.resolve("a.yaml"));
        Files.delete(place);
        try (var reconciler = startReconciler(place)) {
            assertThat(reported().getFirst()).contains("its objects are left unchanged");
            assertThat(value("default", "mounted")).isEqualTo("1");
        }
        assertThatThrownBy(() -> ManifestsOptionHandler.requireExisting(place.toString()))
                .hasMessageContaining("--manifests must be a directory");
    }
}
