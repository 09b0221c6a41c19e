package dev.kaptan.runtime.docker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What Kaptan concludes from Docker's {@code GET /info}. */
class DockerDescriptionTest {

    private final ObjectNode info =
            new ObjectMapper().createObjectNode().put("DockerRootDir", "/var/lib/docker");

    @Test
    void theSnapIsKnownByItsDataRoot() {
        assertThat(DockerRuntimeInfoReader.isSnap(info)).isFalse();
        assertThat(
                        DockerRuntimeInfoReader.isSnap(
                                info.put(
                                        "DockerRootDir", "/var/snap/docker/common/var-lib-docker")))
                .isTrue();
    }

    @Test
    void theHostsContainerdKeepsTheImagesOfItsStore(@TempDir Path directory) throws IOException {
        var config = directory.resolve("config.toml");
        info.putObject("Containerd").put("Address", "/run/containerd/containerd.sock");
        assertThat(DockerRuntimeInfoReader.imageDirectory(info, config))
                .isEqualTo("/var/lib/docker");

        info.putArray("DriverStatus")
                .addArray()
                .add("driver-type")
                .add("io.containerd.snapshotter.v1");
        assertThat(DockerRuntimeInfoReader.imageDirectory(info, config))
                .isEqualTo("/var/lib/containerd");

        Files.writeString(config, "#root = \"/old\"\nroot = \"/big\"\n");
        assertThat(DockerRuntimeInfoReader.imageDirectory(info, config)).isEqualTo("/big");
    }
}
