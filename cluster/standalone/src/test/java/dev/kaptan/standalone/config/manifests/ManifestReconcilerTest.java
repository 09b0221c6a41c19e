package dev.kaptan.standalone.config.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.testing.TestApiServer;

import org.apache.commons.lang3.function.Failable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

class ManifestReconcilerTest {

    private static final String CONFIG_MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}";

    @Test
    void onlyAChangeThatTakesNothingAwayIsConfirmedSooner(@TempDir Path folder) throws Exception {
        var first = Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("a"));
        try (var server = new TestApiServer();
                var reconciler = reconciler(server, folder, InstantSource.system())) {
            reconciler.applyAll();

            Files.writeString(folder.resolve("b.yaml"), CONFIG_MAP.formatted("b"));
            assertThat(poll(reconciler)).isEqualTo(Duration.ofMillis(100));
            assertThat(poll(reconciler)).isEqualTo(Duration.ofSeconds(1));
            assertThat(server.client.configMaps().inNamespace("default").withName("b").get())
                    .isNotNull();

            Files.writeString(first, "");
            assertThat(poll(reconciler)).isEqualTo(Duration.ofSeconds(1));
            Files.delete(first);
            assertThat(poll(reconciler)).isEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void anObjectThatMovesBetweenTwoGrowingFilesIsNotDeleted(@TempDir Path folder)
            throws Exception {
        var afterListing = new ArrayDeque<Runnable>();
        InstantSource clock =
                () -> {
                    Stream.ofNullable(afterListing.poll()).forEach(Runnable::run);
                    return Instant.now();
                };
        var from = Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("moved"));
        try (var server = new TestApiServer();
                var reconciler = reconciler(server, folder, clock)) {
            reconciler.applyAll();
            var maps = server.client.configMaps().inNamespace("default");
            var uid = maps.withName("moved").require().getMetadata().getUid();

            Files.writeString(from, CONFIG_MAP.formatted("successor"));
            assertThat(poll(reconciler)).isEqualTo(Duration.ofMillis(100));
            afterListing.add(
                    Failable.asRunnable(() ->
                            Files.writeString(
                                    folder.resolve("b.yaml"), CONFIG_MAP.formatted("moved"))));
            poll(reconciler);
            assertThat(maps.withName("successor").get()).isNotNull();
            poll(reconciler);
            poll(reconciler);

            assertThat(maps.withName("moved").require().getMetadata().getUid()).isEqualTo(uid);

            Files.writeString(from, CONFIG_MAP.formatted("last-successor"));
            poll(reconciler);
            poll(reconciler);
            assertThat(maps.withName("successor").get()).isNull();
        }
    }

    private static ManifestReconciler reconciler(
            TestApiServer server, Path folder, InstantSource clock) {
        return new ManifestReconciler(
                () -> server.connect("manifests"), List.of(folder), null, _ -> {}, clock);
    }

    private static Duration poll(ManifestReconciler reconciler) {
        reconciler.sync(false);
        return reconciler.untilNextPoll();
    }
}
