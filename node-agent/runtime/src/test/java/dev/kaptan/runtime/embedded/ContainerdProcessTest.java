package dev.kaptan.runtime.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

class ContainerdProcessTest {

    @TempDir Path directory;

    /** Any process that is found would be stopped. */
    @Test
    void ignoresOtherProgramsThatOpenTheEnginesConfiguration() throws Exception {
        var files = new EngineDirectoryLayout(directory);
        Files.writeString(files.config(), "version = 2\n");
        var pager = new ProcessBuilder("tail", "-f", files.config().toString()).start();
        try {
            pager.getInputStream().read(); // its command line is now visible
            assertThat(new ContainerdProcess(files).find()).isEmpty();
        } finally {
            pager.destroy();
        }
    }
}
