package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.service.DurableFiles;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.testing.ExternalCommand;

import io.fabric8.kubernetes.api.model.SecretBuilder;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A simulated cluster with one Secret, on a disk that loses its power. */
final class PowerCutScenario implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofNanos(200_000);

    final LoopFileSystem disk;
    final LaunchedCluster cluster;
    final Path data;
    final Path userKubeconfig;

    PowerCutScenario(Path directory) throws IOException {
        disk = new LoopFileSystem(directory, "640M");
        data = disk.root().resolve("data");
        userKubeconfig = disk.root().resolve("kube/config");
        cluster =
                LaunchedCluster.in(
                        data,
                        Map.of("KUBECONFIG", userKubeconfig.toString()),
                        "--engine",
                        "simulated");
    }

    String run(String... command) {
        return cluster.launcher(command).orThrow();
    }

    /**
     * Runs a command, and cuts the power when the condition is true or the command has ended.
     *
     * @return whether the command had succeeded by then
     */
    boolean cutDuring(BooleanSupplier condition, String... command) {
        CompletableFuture<ExternalCommand.Result> result =
                CompletableFuture.supplyAsync(
                        () -> cluster.launcher(command), task -> new Thread(task).start());
        while (!result.isDone() && !condition.getAsBoolean()) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        boolean ended = result.isDone();
        disk.cutPower();
        if (ended) {
            result.join().orThrow();
        }
        result.join();
        return ended;
    }

    void writeSecret(String value) {
        var secret =
                new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("state")
                        .endMetadata()
                        .addToStringData("value", value)
                        .build();
        try (var client = ApiClientFactory.client(cluster.kubeconfig())) {
            client.resource(secret).forceConflicts().serverSideApply();
        }
    }

    /** Starts the cluster, and returns the Secret's value. */
    String startAndReadSecret() {
        cluster.start();
        try (var client = ApiClientFactory.client(cluster.kubeconfig())) {
            var secrets = client.secrets().inNamespace("default").list().getItems();
            assertThat(secrets).hasSize(1);
            var value = secrets.getFirst().getData().get("value");
            return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
        }
    }

    /** Returns the file of a volume, which no Pod uses. */
    Path volumeFile() throws IOException {
        return Files.createDirectories(data.resolve("nodes/node-1/volumes/pvc-1")).resolve("file");
    }

    void writeVolume(String value) throws IOException {
        DurableFiles.write(volumeFile(), value);
    }

    @Override
    public void close() {
        try (disk) {
            cluster.close();
        }
    }
}
