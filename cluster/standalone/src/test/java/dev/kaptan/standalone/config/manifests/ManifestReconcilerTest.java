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

class ManifestReconcilerTest {

    private static final String CONFIG_MAP =
            "{apiVersion: v1, kind: ConfigMap, metadata: {namespace: default, name: %s}}";

    @Test
    void onlyAChangeThatTakesNothingAwayIsConfirmedSooner(@TempDir Path folder) throws Exception {
        var first = Files.writeString(folder.resolve("a.yaml"), CONFIG_MAP.formatted("a"));
        try (var server = new TestApiServer();
                var reconciler =
                        new ManifestReconciler(
                                () -> server.connect("manifests"),
                                List.of(folder),
                                null,
                                _ -> {},
                                InstantSource.system())) {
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

    private static Duration poll(ManifestReconciler reconciler) {
        reconciler.sync(false);
        return reconciler.untilNextPoll();
    }
}
