package dev.kaptan.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.SimulatedDesktop;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.time.Duration;

/** Tests the AOT cache of the node image, as on a host that has pulled it. */
@ExtendWith(DesktopExtension.class)
@Tag("nightly")
class NodeImageIT {

    /** A tmpfs lists its files by their time of creation, which no disk's file system does. */
    private static final String REORDER =
            """
            set -e
            mount -t tmpfs tmpfs /mnt
            cp -a /opt/kaptan/lib /mnt
            test "$(ls -U /opt/kaptan/lib)" != "$(ls -U /mnt/lib)"
            mount --bind /mnt/lib /opt/kaptan/lib
            """;

    @Test
    void theCacheIsUsedOnAnotherFileSystem(SimulatedDesktop desktop) {
        var doctor = withReorderedJars(desktop, SimulatedDesktop.NODE_IMAGE, "kaptan doctor");

        assertThat(doctor.all()).contains("clusters start with the AOT cache");
    }

    @Test
    void doctorSaysWhyTheJvmRefusesTheCache(SimulatedDesktop desktop) {
        var doctor =
                withReorderedJars(
                        desktop,
                        SimulatedDesktop.NODE_IMAGE,
                        "touch -d 2020-01-01 /opt/kaptan/lib/picocli-*; kaptan doctor");

        assertThat(doctor.all()).containsPattern("the JVM refuses the AOT cache .*picocli");
    }

    /** Runs a script in an image whose jars are on a file system that lists them differently. */
    static ExternalCommand.Result withReorderedJars(
            SimulatedDesktop desktop, String image, String script) {
        return desktop.docker(
                        "run",
                        "--rm",
                        "--privileged",
                        "--entrypoint=sh",
                        image,
                        "-c",
                        REORDER + script)
                .run(Duration.ofMinutes(2));
    }
}
