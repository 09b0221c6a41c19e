package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.cli.cluster.TestCluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;

/** Tests what a user is told, and can still do, on a full disk and after the loss of a key. */
@Tag("nightly")
@EnabledIf(
        value = "dev.kaptan.cli.it.LoopFileSystem#isSupported",
        disabledReason = "needs root and loop devices")
class DamagedClusterIT {

    @Test
    void aFullDiskAndALostKeyAreReported(@TempDir Path directory) throws Exception {
        try (var host = new PowerCutScenario(directory)) {
            var cluster = host.cluster;
            cluster.start();
            host.writeSecret("lost");
            cluster.get("run", "filler", "--image=busybox:1.36");
            TestCluster.eventually(
                    "the reserve exists",
                    Duration.ofMinutes(1),
                    () -> host.data.resolve("reserve/7").toFile().length() > 0);
            var filler = host.disk.root().resolve("filler");
            fill(filler);

            assertThat(cluster.kubectl("create", "configmap", "new").all()).contains("space");
            fill(filler); // takes the store's own reserve
            assertThat(cluster.kubectl("get", "--raw", "/readyz").all())
                    .contains("disk-space failed");
            var status = cluster.launcher("status");
            assertThat(status.output()).contains("is full");
            assertThat(status.exitCode()).isOne();
            cluster.get("delete", "pod", "filler", "--timeout=60s");

            host.run("down");
            LaunchedCluster.delete(host.data.resolve("reserve"));
            fill(filler);
            assertUpFails(cluster, "is full");
            Files.delete(filler);

            Files.delete(host.data.resolve("pki/encryption.yaml"));
            assertUpFails(cluster, "lacks encryption.yaml");
            host.run("certificates", "recreate");
            assertUpFails(cluster, "is running, but its Secrets");
            status = cluster.launcher("status");
            assertThat(status.output()).contains("default/state cannot be decrypted");
            assertThat(status.exitCode()).isOne();
            cluster.get("get", "secrets", "--all-namespaces");
            cluster.get("delete", "secret", "state");
            cluster.launcher("status").orThrow();
            cluster.get("create", "deployment", "unaffected", "--image=busybox:1.36");
            cluster.get("rollout", "status", "deployment/unaffected", "--timeout=90s");
        }
    }

    private static void assertUpFails(LaunchedCluster cluster, String message) {
        var up = cluster.launcher("up");
        assertThat(up.errors()).contains(message);
        assertThat(up.exitCode()).isNotZero();
    }

    private static void fill(Path file) throws IOException {
        var chunk = new byte[1 << 20];
        try (var out =
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (file.toFile().getUsableSpace() > 2L * chunk.length) {
                out.write(chunk);
            }
        }
    }
}
