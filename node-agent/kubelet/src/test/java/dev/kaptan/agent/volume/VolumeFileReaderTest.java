package dev.kaptan.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class VolumeFileReaderTest {

    @TempDir private Path host;

    @Test
    void followsSymlinksOnlyWithinTheVolume() throws IOException {
        Path volume = host.resolve("volume");
        Files.writeString(Files.createDirectories(volume.resolve("dir")).resolve("file"), "own");
        Files.createSymbolicLink(volume.resolve("inside"), Path.of("dir/file"));
        Files.createSymbolicLink(
                volume.resolve("outside"), Files.writeString(host.resolve("secret"), "host"));
        Files.createSymbolicLink(volume.resolve("up"), host);

        assertThat(VolumeFileReader.read(volume, "inside")).isEqualTo("own");
        for (String path : List.of("outside", "up/secret", "../secret", "dir")) {
            assertThatThrownBy(() -> VolumeFileReader.read(volume, path))
                    .as(path)
                    .hasMessageStartingWith("it is not a");
        }
    }
}
