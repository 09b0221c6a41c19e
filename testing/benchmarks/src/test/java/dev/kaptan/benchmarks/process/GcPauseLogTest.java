package dev.kaptan.benchmarks.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

@Tag("integration")
class GcPauseLogTest {

    @Test
    void ignoresConcurrentPhases(@TempDir Path directory) throws IOException {
        var log =
                Files.writeString(
                        directory.resolve("gc.log"),
                        """
                        [1.0s][info][gc] GC(1) Pause Young (Normal) 25M->4M(48M) 12.500ms
                        [2.0s][info][gc] GC(2) Concurrent Mark Cycle 900.000ms
                        [3.0s][info][gc] GC(2) Pause Remark 9M->9M(48M) 2.000ms
                        """);

        assertThat(new GcPauseLog(log).longestMillis()).isEqualTo(12.5);
    }

    @Test
    void readsTheNativeExecutablesOutput(@TempDir Path directory) throws IOException {
        var log =
                Files.writeString(
                        directory.resolve("stdout.log"),
                        """
                        [1.234s] GC(5) Pause Incremental GC (Collect on allocation) 60.00M->20.00M 12.345ms
                        a request took 900.000ms
                        [2.345s] GC(6) Pause Full GC (Collect on allocation) 90.00M->30.00M 80.500ms
                        """);

        assertThat(new GcPauseLog(log).longestMillis()).isEqualTo(80.5);
    }
}
