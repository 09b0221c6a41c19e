package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

class HostMountsTest {

    @TempDir Path directory;

    /** Any user or container can add a mount to the table. Each character stands for one byte. */
    @ParameterizedTest
    @CsvSource({
        "/, /",
        "/mnt/a\\040b\\012c\\134, /mnt/a%20b%0Ac%5C",
        "/mnt/100%25, /mnt/100%2525",
        "/mnt/caf\u00c3\u00a9, /mnt/caf%C3%A9",
        "/mnt/caf\u00e9, /mnt/caf%E9",
        "'/mnt/a\rb', /mnt/a%0Db",
    })
    void readsAMountPointWithAnyName(String listed, String encoded) throws Exception {
        var table = "1 0 8:1 / / rw - ext4 disk rw\n2 1 0:9 / %s rw - tmpfs none rw\n";
        var file = directory.resolve("mountinfo");
        Files.writeString(file, table.formatted(listed), ISO_8859_1);

        assertThat(HostMounts.read(file).stream().map(HostMounts.Entry::point))
                .containsExactly(Path.of("/"), Path.of(URI.create("file://" + encoded)));
    }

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
