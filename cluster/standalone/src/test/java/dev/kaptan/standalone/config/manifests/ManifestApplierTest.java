package dev.kaptan.standalone.config.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.testing.TestApiServer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class ManifestApplierTest {

    private static final String CONFIG_MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}";

    @TempDir private Path folder;

    @Test
    void aFileThatCannotBeParsedKeepsItsObjectsAndBlocksNoOther() throws Exception {
        try (var server = new TestApiServer()) {
            var client = server.client;
            var directory = new ManifestDirectory(List.of(folder));
            Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("kept"));
            ManifestApplier.of(
                    client, directory, null, List.of("a.yaml"), List.of("a.yaml"), () -> true);
            Files.writeString(folder.resolve("a.yaml"), "&self {kind: List, items: [*self]}");
            Files.writeString(folder.resolve("b.yaml"), CONFIG_MAP.formatted("added"));
            var files = List.of("a.yaml", "b.yaml");

            var result = ManifestApplier.of(client, directory, null, files, files, () -> true);

            assertThat(result.problems()).containsOnlyKeys("a.yaml");
            assertThat(result.problems().get("a.yaml"))
                    .singleElement()
                    .asString()
                    .contains("a.yaml:1: unknown anchor");
            assertThat(client.configMaps().inNamespace("default").list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .contains("kept", "added");
        }
    }

    private static final String CLAIM =
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: default, name:"
                    + " %s}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage:"
                    + " 1Gi}}}}";

    private ManifestApplier.Result sync(KubernetesClient client, String... objects)
            throws IOException {
        Files.writeString(folder.resolve("a.yaml"), String.join("\n---\n", objects));
        return ManifestApplier.of(
                client,
                new ManifestDirectory(List.of(folder)),
                null,
                List.of("a.yaml"),
                List.of("a.yaml"),
                () -> true);
    }

    private static void createOwned(KubernetesClient client, String yaml, HasMetadata owner) {
        var object = client.resource("---\n" + yaml).item();
        object.addOwnerReference(owner);
        client.resource(object).create();
    }

    @Test
    void whatHoldsDataOutlastsItsFileAndTheRestIsPruned() throws Exception {
        try (var server = new TestApiServer()) {
            var client = server.client;
            var maps = client.configMaps().inNamespace("default");
            var all =
                    new String[] {
                        CLAIM.formatted("data"),
                        "{apiVersion: v1, kind: Namespace, metadata: {name: team}}",
                        "{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec:"
                            + " {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath:"
                            + " {path: /srv}}}",
                        CONFIG_MAP.formatted("plain"),
                        CONFIG_MAP.formatted("filled"),
                        CONFIG_MAP.formatted("grandparent"),
                        CONFIG_MAP.formatted("of-a-pod")
                    };
            assertThat(sync(client, all).problems()).isEmpty();
            maps.withName("filled")
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"data\":{\"generated\":\"1\"}}");
            createOwned(client, CONFIG_MAP.formatted("parent"), maps.withName("grandparent").get());
            createOwned(client, CLAIM.formatted("owned"), maps.withName("parent").get());
            client.resource(
                            "---\n"
                                    + "{apiVersion: v1, kind: ServiceAccount, metadata: {namespace:"
                                    + " default, name: a}}")
                    .create();
            createOwned(
                    client,
                    "{apiVersion: v1, kind: Pod, metadata: {namespace: default, name: a}, spec:"
                            + " {serviceAccountName: a, containers: [{name: a, image: a}]}}",
                    maps.withName("of-a-pod").get());
            createOwned(
                    client,
                    CLAIM.formatted("ephemeral"),
                    client.pods().inNamespace("default").withName("a").get());

            for (int pass = 0; pass < 2; pass++) {
                var result = sync(client);

                assertThat(result.problems()).isEmpty();
                assertThat(result.kept().keySet())
                        .extracting(AppliedObjectRef::name)
                        .containsExactlyInAnyOrder("data", "team", "disk", "filled", "grandparent");
                assertThat(result.kept().values())
                        .anyMatch(line -> line.contains("owns PersistentVolumeClaim owned"));
            }
            assertThat(maps.list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .contains("filled", "grandparent")
                    .doesNotContain("plain", "of-a-pod");
            assertThat(
                            client.persistentVolumeClaims()
                                    .inNamespace("default")
                                    .withName("data")
                                    .get()
                                    .isMarkedForDeletion())
                    .isFalse();
            assertThat(sync(client, all).kept()).as("the branch is checked out again").isEmpty();
        }
    }

    @Test
    void aCustomResourceIsKeptIfAControllerWouldCleanUpAfterIt() throws Exception {
        try (var server = new TestApiServer()) {
            var crd =
                    "{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition,"
                            + " metadata: {name: databases.example.com}, spec: {group: example.com,"
                            + " names: {kind: Database, plural: databases}, scope: Namespaced,"
                            + " versions: [{name: v1, served: true, storage: true, schema:"
                            + " {openAPIV3Schema: {type: object}}}]}}";
            var object =
                    "{apiVersion: %s, kind: %s, metadata: {namespace: default, name: %s,"
                            + " finalizers: [%s]}}";
            sync(
                    server.client,
                    crd,
                    object.formatted("example.com/v1", "Database", "managed", "example.com/drop"),
                    object.formatted("example.com/v1", "Database", "plain", ""),
                    object.formatted("v1", "ConfigMap", "built-in", "example.com/drop"));

            assertThat(sync(server.client, crd).kept().keySet())
                    .extracting(AppliedObjectRef::name)
                    .containsExactly("managed");
            assertThat(
                            server.client
                                    .genericKubernetesResources("example.com/v1", "Database")
                                    .inNamespace("default")
                                    .list()
                                    .getItems())
                    .singleElement()
                    .matches(each -> !each.isMarkedForDeletion());
        }
    }

    @Test
    void aClusterScopedObjectStaysWhenItsFileNamesAnotherNamespace() throws Exception {
        try (var server = new TestApiServer()) {
            var role =
                    "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name:"
                            + " rower, namespace: %s}}";
            sync(server.client, role.formatted("one"));

            assertThat(sync(server.client, role.formatted("two")).problems()).isEmpty();
            assertThat(server.client.rbac().clusterRoles().withName("rower").get()).isNotNull();
        }
    }

    static Stream<Arguments> oversizedFiles() {

        return Stream.of(
                Arguments.of(
                        "larger than the limit of 32 MiB",
                        (Supplier<String>) () -> "#\n".repeat(17 << 20)),
                Arguments.of(
                        "all manifests together may have 8 MiB",
                        (Supplier<String>) () -> "#\n".repeat(5 << 20)),
                Arguments.of(
                        "a.yaml:2: is longer than the limit of 4 MiB",
                        (Supplier<String>) () -> "a:\n  b: " + "x".repeat(5 << 20)),
                Arguments.of(
                        "1,000,000 keys and values",
                        (Supplier<String>) () -> "a: [" + "1,".repeat(1_000_000) + "]"),
                Arguments.of("100,000 documents", (Supplier<String>) () -> "---\n".repeat(100_001)),
                Arguments.of(
                        "Token count",
                        (Supplier<String>) () -> "{\"a\":[" + "1,".repeat(2_000_000) + "1]}"),
                Arguments.of(
                        "has too many objects",
                        (Supplier<String>)
                                () ->
                                        IntStream.range(0, 5000)
                                                .mapToObj(i ->
                                                        CONFIG_MAP.formatted("a".repeat(200) + i))
                                                .collect(Collectors.joining("\n---\n"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("oversizedFiles")
    void anOversizedFileIsNamedKeepsItsObjectsAndBlocksNoOther(
            String reason, Supplier<String> content) throws Exception {
        try (var server = new TestApiServer()) {
            sync(server.client, CONFIG_MAP.formatted("kept"));
            Files.writeString(folder.resolve("a.yaml"), content.get());
            Files.writeString(folder.resolve("b.yaml"), CONFIG_MAP.formatted("added"));
            var files = List.of("a.yaml", "b.yaml");

            var result =
                    ManifestApplier.of(
                            server.client,
                            new ManifestDirectory(List.of(folder), 8 << 20),
                            null,
                            files,
                            files,
                            () -> true);

            assertThat(result.problems()).containsOnlyKeys("a.yaml");
            assertThat(result.problems().get("a.yaml"))
                    .singleElement()
                    .asString()
                    .startsWith("a.yaml:")
                    .contains(reason);
            assertThat(server.client.configMaps().inNamespace("default").list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .containsExactlyInAnyOrder("kept", "added");
        }
    }

    @Test
    void aHostPrunesOnlyWhatNoOtherHostHasInItsDirectory() throws Exception {
        try (var server = new TestApiServer()) {
            var directory = new ManifestDirectory(List.of(folder));
            for (var name : List.of("first", "second", "both")) {
                Files.writeString(folder.resolve(name), CONFIG_MAP.formatted(name));
            }
            var first = List.of("first", "both");
            var second = List.of("second", "both");
            var maps = server.client.configMaps().inNamespace("default");

            ManifestApplier.of(server.client, directory, null, first, first, () -> true);
            ManifestApplier.of(server.client, directory, "b", second, second, () -> true);
            ManifestApplier.of(server.client, directory, "b", List.of(), List.of(), () -> true);

            assertThat(maps.list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .contains("first", "both")
                    .doesNotContain("second");

            ManifestApplier.of(server.client, directory, null, List.of(), List.of(), () -> true);

            assertThat(maps.withName("both").get()).isNull();
        }
    }

    @Test
    void singleFilesAndSeveralDirectoriesAreNamedByTheirPaths() throws Exception {
        var file = Files.writeString(folder.resolve("seed"), "one");
        var other =
                Files.writeString(
                        Files.createDirectory(folder.resolve("more")).resolve("a.yaml"), "two");
        var directory = new ManifestDirectory(List.of(file, other.getParent()));

        assertThat(directory.files()).containsOnlyKeys(file.toString(), other.toString());
        assertThat(directory.text(other.toString())).isEqualTo("two");
    }
}
