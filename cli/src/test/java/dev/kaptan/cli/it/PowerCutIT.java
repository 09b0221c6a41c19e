package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** Cuts the power during and after the commands that write. {@link PowerCutSeriesIT} cuts more. */
@EnabledIf(
        value = "dev.kaptan.cli.it.LoopFileSystem#isSupported",
        disabledReason = "needs root and loop devices")
@Tag("nightly")
class PowerCutIT {

    @Test
    void whatWasAcknowledgedSurvives(@TempDir Path directory) throws Exception {
        try (var host = new PowerCutScenario(directory)) {
            host.cutDuring(() -> Files.exists(host.data.resolve("pki/ca.key")), "up");
            host.cluster.start();
            host.writeSecret("saved");
            host.writeVolume("saved");
            var backup = host.disk.root().resolve("backup").toString();
            host.run("kubeconfig", "--merge");
            host.run("certificates", "renew");
            var authority = Files.readString(host.data.resolve("pki/ca.crt"));
            host.run("secrets", "rotate");
            host.run("backup", backup, "--without-keys");
            host.run("snapshot", "save", "one");
            host.writeSecret("later");
            host.writeVolume("later");
            host.disk.cutPower();

            assertThat(host.userKubeconfig).content().contains(host.cluster.server().toString());
            assertThat(host.data.resolve("pki/ca.crt")).hasContent(authority);
            assertThat(host.startAndReadSecret()).isEqualTo("later");
            host.disk.cutPower();

            host.run("restore", backup, "--force");
            host.disk.cutPower();
            assertThat(host.volumeFile()).hasContent("saved");

            host.writeVolume("later");
            host.cutDuring(
                    () -> Files.exists(host.data.resolve("state.restoring")),
                    "snapshot",
                    "load",
                    "one");
            host.run("snapshot", "load", "one");
            host.disk.cutPower();
            assertThat(host.startAndReadSecret()).isEqualTo("saved");
            assertThat(host.volumeFile()).hasContent("saved");
        }
    }
}
