package dev.kaptan.standalone.config.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.testing.TestApiServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class ManifestApplierTest {

    private static final String CONFIG_MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}";

    @TempDir private Path folder;

    @Test
    void aFileThatCannotBeParsedKeepsItsObjectsAndBlocksNoOther() throws Exception {
        try (var server = new TestApiServer()) {
            var client = server.client;
            var directory = new ManifestDirectory(folder);
            Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("kept"));
            ManifestApplier.of(client, directory, null, List.of("a.yaml"), List.of("a.yaml"));
            Files.writeString(folder.resolve("a.yaml"), "&self {kind: List, items: [*self]}");
            Files.writeString(folder.resolve("b.yaml"), CONFIG_MAP.formatted("added"));
            var files = List.of("a.yaml", "b.yaml");

            var result = ManifestApplier.of(client, directory, null, files, files);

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

    @Test
    void aHostPrunesOnlyWhatNoOtherHostHasInItsDirectory() throws Exception {
        try (var server = new TestApiServer()) {
            var directory = new ManifestDirectory(folder);
            for (var name : List.of("first", "second", "both")) {
                Files.writeString(folder.resolve(name), CONFIG_MAP.formatted(name));
            }
            var first = List.of("first", "both");
            var second = List.of("second", "both");
            var maps = server.client.configMaps().inNamespace("default");

            ManifestApplier.of(server.client, directory, null, first, first);
            ManifestApplier.of(server.client, directory, "b", second, second);
            ManifestApplier.of(server.client, directory, "b", List.of(), List.of());

            assertThat(maps.list().getItems())
                    .extracting(each -> each.getMetadata().getName())
                    .contains("first", "both")
                    .doesNotContain("second");

            ManifestApplier.of(server.client, directory, null, List.of(), List.of());

            assertThat(maps.withName("both").get()).isNull();
        }
    }
}
