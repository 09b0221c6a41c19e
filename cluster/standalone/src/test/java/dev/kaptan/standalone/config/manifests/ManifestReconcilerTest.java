package dev.kaptan.standalone.config.manifests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.client.testing.TestApiServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

class ManifestReconcilerTest {

    private static final String CONFIG_MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}";

    @Test
    void onlyAChangeThatTakesNothingAwayIsConfirmedSooner(@TempDir Path folder) throws Exception {
        var first = Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("a"));
        try (var server = new TestApiServer();
                var reconciler = reconciler(server, folder)) {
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
        var from = Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("moved"));
        try (var server = new TestApiServer();
                var reconciler = reconciler(server, folder)) {
            reconciler.applyAll();
            var maps = server.client.configMaps().inNamespace("default");
            var uid = maps.withName("moved").require().getMetadata().getUid();

            Files.writeString(from, CONFIG_MAP.formatted("successor"));
            assertThat(poll(reconciler)).isEqualTo(Duration.ofMillis(100));
            var pass = Thread.ofVirtual().start(() -> reconciler.sync(false));
            maps.withName("successor").waitUntilCondition(Objects::nonNull, 1, TimeUnit.MINUTES);
            Files.writeString(folder.resolve("b.yaml"), CONFIG_MAP.formatted("moved"));
            pass.join();
            poll(reconciler);
            poll(reconciler);

            assertThat(maps.withName("moved").require().getMetadata().getUid()).isEqualTo(uid);

            Files.writeString(from, CONFIG_MAP.formatted("last-successor"));
            poll(reconciler);
            poll(reconciler);
            assertThat(maps.withName("successor").get()).isNull();
        }
    }

    private static ManifestReconciler reconciler(TestApiServer server, Path folder) {
        return new ManifestReconciler(
                () -> server.connect("manifests"),
                List.of(folder),
                null,
                _ -> {},
                InstantSource.system());
    }

    private static Duration poll(ManifestReconciler reconciler) {
        reconciler.sync(false);
        return reconciler.untilNextPoll();
    }
}
