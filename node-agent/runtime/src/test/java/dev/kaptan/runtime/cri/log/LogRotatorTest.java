package dev.kaptan.runtime.cri.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.LogRotation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;

class LogRotatorTest {

    @TempDir Path directory;

    /** Otherwise the engine would keep writing to the renamed file without any limit. */
    @Test
    void finishesARotationInterruptedByACrash() throws Exception {
        var folder = Files.createDirectories(directory.resolve("ns_pod_uid/main"));
        Files.writeString(folder.resolve("0.log.20260101-000000.000"), "a line\n");
        Files.writeString(folder.resolve("1.log"), "a line\n");
        var reopened = new ArrayList<Path>();
        var rotator =
                new LogRotator(
                        new LogFiles(directory),
                        LogRotation.kubeletDefaults(),
                        () -> Instant.parse("2026-01-01T00:00:00Z"));
        rotator.rotate(log -> () -> reopened.add(log));
        assertThat(reopened).containsExactly(folder.resolve("0.log"));
    }
}
