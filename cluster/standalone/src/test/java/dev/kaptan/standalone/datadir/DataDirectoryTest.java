package dev.kaptan.standalone.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.cluster.component.StartupException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

class DataDirectoryTest {

    @TempDir Path directory;

    @Test
    void isLockedByOneClusterAtATime() throws Exception {
        try (var first = DataDirectory.open(directory)) {
            assertThatThrownBy(() -> DataDirectory.open(first.path()))
                    .isInstanceOf(StartupException.class)
                    .hasMessage(
                            "another kaptan process is using %s: stop it first, or choose another"
                                    + " --data-dir",
                            directory);
        }
        try (var next = DataDirectory.open(directory)) {
            assertThat(next.path()).isEqualTo(directory);
        }
    }

    @Test
    void suggestsAFixWhenItIsNotWritable() throws Exception {
        var file = Files.createFile(directory.resolve("file"));
        assertThatThrownBy(() -> DataDirectory.open(file.resolve("data")))
                .isInstanceOf(StartupException.class)
                .hasMessageStartingWith("the data directory " + file.resolve("data"))
                .hasMessageEndingWith("make it writable, or choose another --data-dir");
        assertThatThrownBy(() -> DataDirectory.open(file))
                .hasMessageContaining("(" + file + ": not a directory)");
    }
}
