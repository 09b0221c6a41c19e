package dev.kaptan.cli.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cli.clusterfile.ClusterFile;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;

@NeedsEngine
class NamedVolumeIT {

    private final String volume = "kaptan-test-" + UUID.randomUUID();

    @TempDir Path directory;

    @AfterEach
    void removeVolume() {
        run("docker", "volume", "rm", "--force", volume);
    }

    @Test
    void aFileOfK3dMountsTheFilesOfDockersVolume() throws IOException {
        run("docker", "volume", "create", volume);
        run("docker", "run", "--rm", "-v", volume + ":/v", "busybox:1.36", "touch", "/v/seed");

        assertThat(Path.of(mount().replace(":/work@k3d-a-server-0", ""), "seed")).exists();
    }

    @Test
    void aVolumeThatOnlyDockerCanMountIsRefused() {
        run("docker", "volume", "create", "--opt=type=tmpfs", "--opt=device=tmpfs", volume);

        assertThatThrownBy(this::mount).hasMessageContainingAll(volume, "Copy them");
    }

    private String mount() throws IOException {
        var file =
                Files.writeString(
                        directory.resolve("k3d.yaml"),
                        """
                        apiVersion: k3d.io/v1alpha5
                        kind: Simple
                        metadata: {name: a}
                        volumes: [{volume: '%s:/work'}]
                        """
                                .formatted(volume));
        return ClusterFile.read(file, null, Map.of(), Map.of())
                .settings()
                .get(ClusterSetting.NODE_MOUNT);
    }

    private static void run(String... command) {
        ExternalCommand.of(command).run(Duration.ofMinutes(1)).orThrow();
    }
}
