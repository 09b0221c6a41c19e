package dev.kaptan.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

class FileSystemUsageTest {
    @TempDir Path directory;

    /** Compares only values that concurrent writes do not change. */
    @Test
    void agreesWithTheSystemsOwnCommand() throws Exception {
        var process =
                new ProcessBuilder("stat", "-f", "-c", "%S %b %c", directory.toString()).start();
        var output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                        .strip()
                        .split(" ");
        var usage = FileSystemUsage.of(directory);
        assertThat(usage.capacityBytes())
                .isEqualTo(Long.parseLong(output[0]) * Long.parseLong(output[1]))
                .isEqualTo(Files.getFileStore(directory).getTotalSpace());
        if (!output[2].equals("0")) { // some file systems allocate inodes on demand
            assertThat(usage.inodes()).isPositive();
        }
        assertThat(usage.inodesFree()).isBetween(0L, usage.inodes());
        assertThat(usage.availableBytes()).isBetween(0L, usage.capacityBytes());
        assertThat(usage.usedBytes()).isBetween(1L, usage.capacityBytes());
    }

    @Test
    void failsForAMissingPath() {
        assertThatThrownBy(() -> FileSystemUsage.of(directory.resolve("none")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("none");
    }
}
