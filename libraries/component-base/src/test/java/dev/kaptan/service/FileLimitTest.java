package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;

class FileLimitTest {

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({"SETTINGS, 4", "MANIFEST, 32"})
    void aFileMayHaveExactlyItsLimit(FileLimit limit, int mebibytes) throws IOException {
        var file = directory.resolve("large");
        try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(mebibytes << 20);
            assertThat(limit.readBytes(file).length).isEqualTo(mebibytes << 20);

            for (long size : new long[] {(mebibytes << 20) + 1, 1L << 40}) {
                sparse.setLength(size);
                assertThatThrownBy(() -> limit.readString(file))
                        .hasMessage("%s: is larger than the limit of %d MiB", file, mebibytes);
            }
        }
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void aFileWithoutASizeEndsAtTheLimit() {
        assertThatThrownBy(() -> FileLimit.SETTINGS.readLines(Path.of("/dev/zero")))
                .hasMessage("/dev/zero: is larger than the limit of 4 MiB");
    }
}
