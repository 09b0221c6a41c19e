package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** Tests a restart through systemd. {@link CommandModelIT} tests the others. */
@Tag("extended")
class RestartIT {

    @Test
    void underSystemdARejectedOptionLeavesTheClusterRunningToo(@TempDir Path directory)
            throws IOException {
        var systemd = FakeSystemd.in(directory).restartForReal();
        try (var cluster = LaunchedCluster.up(systemd.environment(), 1, "--engine", "simulated")) {
            cluster.plainLauncher("autostart", "on").orThrow();

            var rejected = cluster.plainLauncher("restart", "--disable", "shceduler");

            assertThat(rejected.exitCode()).isEqualTo(1);
            assertThat(rejected.errors()).contains("there is no component 'shceduler'");
            assertThat(cluster.dataDirectory().resolve("config.yaml"))
                    .content()
                    .doesNotContain("shceduler");
            assertThat(cluster.get("get", "--raw", "/readyz")).isEqualTo("ok");
        }
    }
}
