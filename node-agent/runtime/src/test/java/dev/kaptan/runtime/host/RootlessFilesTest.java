package dev.kaptan.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class RootlessFilesTest {

    private static final String HOST =
            """
            1 0 8:1 / / rw - ext4 /dev/sda1 rw
            2 1 0:20 / /run rw shared:2 - tmpfs tmpfs rw
            """;

    private static final String CLUSTER =
            HOST
                    + """
                    11 1 0:31 / /var/lib/cni rw - tmpfs tmpfs rw
                    12 2 0:30 / /run rw - tmpfs tmpfs rw
                    13 12 0:20 /user /run/user rw - tmpfs tmpfs rw
                    14 12 0:20 / /run/kaptan-rootless/host-run rw - tmpfs tmpfs rw
                    """;

    @TempDir private Path directory;

    private boolean isOnHost(String path, String laterMounts) throws IOException {
        return RootlessFiles.isOnHost(
                Path.of(path),
                HostMounts.read(Files.writeString(directory.resolve("own"), CLUSTER)),
                HostMounts.read(Files.writeString(directory.resolve("host"), HOST + laterMounts)));
    }

    @ParameterizedTest
    @CsvSource({
        "/home/ada, true",
        "/run/user/1000, true",
        "/run/kaptan-rootless/host-run/media, true",
        "/run/sockets, false",
        "/var/lib/cni/networks, false"
    })
    void onlyTheClustersOwnFileSystemsAreNotOnTheHost(String path, boolean onHost)
            throws IOException {
        assertThat(isOnHost(path, "")).isEqualTo(onHost);
    }

    @Test
    void aMountThatHasNotReachedTheClusterIsAnErrorOnlyForItsFiles() throws IOException {
        var later =
                """
                3 1 8:17 / /mnt/a\\040disk rw - ext4 /dev/sdb1 rw
                4 2 8:33 / /run/media rw - ext4 /dev/sdc1 rw
                """;

        assertThatIOException()
                .isThrownBy(() -> isOnHost("/mnt/a disk/data", later))
                .withMessageContaining("/mnt/a disk after the cluster started");
        assertThatIOException()
                .isThrownBy(() -> isOnHost("/run/kaptan-rootless/host-run/media/data", later));
        assertThat(isOnHost("/mnt/other", later)).isTrue();
    }
}
