package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Path;

class ContainerdLogRotatorTest {

    @TempDir Path directory;

    @Test
    void aFullLogMovesToTheOlderFileWhileItsWriterContinues() throws IOException {
        var file = directory.resolve("log");
        var log = new ContainerdLogRotator(file, 8);
        log.rotateIfFull();
        try (var writer = new FileOutputStream(file.toFile(), true)) {
            writer.write("12345678".getBytes());
            log.rotateIfFull();
            assertThat(directory.resolve("log.1")).doesNotExist();
            writer.write('9');
            log.rotateIfFull();
            writer.write('a');
        }
        assertThat(file).hasContent("a");
        assertThat(directory.resolve("log.1")).hasContent("23456789");
    }
}
