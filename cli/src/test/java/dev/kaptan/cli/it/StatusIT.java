package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.supervisor.ControlSocket;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Tests that {@code kaptan status} uses the cluster's process, and does not depend on it. */
@Tag("nightly")
class StatusIT {

    @Test
    void theClusterReportsWhatTheCommandWouldFindAndAFrozenOneIsDiagnosed() throws IOException {
        try (var cluster =
                LaunchedCluster.up(Map.of("KAPTAN_NO_AOT", "yes"), 1, "--engine=simulated")) {
            var layout = new DataDirectoryLayout(cluster.dataDirectory());
            var own = new ControlSocket(layout.clusterSocket()).call("status", "TABLE");
            var expected = List.of("API     " + cluster.server() + "/ ok", "node    node-1 Ready");
            assertThat(own.getFirst()).isEqualTo("true");
            assertThat(own.getLast()).contains(expected);
            assertThat(cluster.plainLauncher("status", "-o", "json").orThrow())
                    .startsWith("{")
                    .contains("\"apiState\":\"ok\"");

            var process =
                    ProcessHandle.of(Long.parseLong(Files.readString(layout.clusterPid()).strip()))
                            .orElseThrow();
            var descriptors = Path.of("/proc/" + process.pid() + "/fd").toFile();
            int before = descriptors.list().length;
            for (int i = 0; i < 100; i++) {
                new ControlSocket(layout.clusterSocket()).call("status", "TABLE");
            }
            assertThat(descriptors.list().length).as("open files").isLessThan(before + 50);

            Platform.current().setSuspended(process, true);
            var frozen = cluster.plainLauncher("status");
            Platform.current().setSuspended(process, false);
            assertThat(frozen.exitCode()).isOne();
            assertThat(frozen.output()).contains("does not respond");

            Files.delete(layout.clusterSocket());
            assertThat(cluster.plainLauncher("status").orThrow()).contains(expected);
        }
    }
}
