package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

class HostMountsTest {

    @TempDir Path directory;

    @Test
    void findsMountsBelowADirectoryThatIsReachedByALink() throws Exception {
        var users = Files.createDirectory(directory.resolve("users"));
        Files.writeString(users.resolve("file"), "precious");
        var target = Files.createDirectories(directory.resolve("data/part"));
        var link = Files.createSymbolicLink(directory.resolve("link"), Path.of("data"));
        assumeThat(HostMounts.mount("--bind", users.toString(), target.toString())).isNull();
        try {
            assertThat(HostMounts.isMountPoint(link.resolve("part"))).isTrue();
            HostMounts.unmountBelow(link);
            assertThat(target).isEmptyDirectory();
        } finally {
            HostMounts.unmountBelow(directory.toRealPath());
        }
    }

    /**
     * Simulates a CSI driver's container, whose mounts in the directory must be visible on the
     * host.
     */
    @Test
    void sharesADirectoryWithContainersThatMountThere() throws Exception {
        var shared = Files.createDirectory(directory.resolve("shared"));
        var users = Files.createDirectory(directory.resolve("users"));
        var target = Files.createDirectory(shared.resolve("part"));
        assumeThat(HostMounts.makeShared(shared)).isNull();
        try {
            var container =
                    new ProcessBuilder(
                                    "unshare",
                                    "--mount",
                                    "--propagation",
                                    "unchanged",
                                    "mount",
                                    "--bind",
                                    users.toString(),
                                    target.toString())
                            .inheritIO()
                            .start();
            assertThat(container.waitFor()).isZero();
            assertThat(HostMounts.isMountPoint(target)).isTrue();
            HostMounts.unmountBelow(target);
            assertThat(HostMounts.makeShared(shared)).isNull();
            var place = " " + shared.toRealPath() + " ";
            try (var mounts = Files.lines(Path.of("/proc/self/mounts"))) {
                assertThat(mounts.filter(line -> line.contains(place)))
                        .as("made once, or not at all where the host shares it already")
                        .hasSizeLessThanOrEqualTo(1);
            }
        } finally {
            HostMounts.unmountBelow(directory.toRealPath());
        }
    }
}
