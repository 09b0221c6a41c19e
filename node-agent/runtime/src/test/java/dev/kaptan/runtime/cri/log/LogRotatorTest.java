package dev.kaptan.runtime.cri.log;

import dev.kaptan.runtime.LogRotation;
import static org.assertj.core.api.Assertions.assertThat;


import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;

class LogRotatorTest {

    @TempDir Path directory;

    /** The engine would write to the renamed file for ever, which nothing bounds. */
    @Test
    void finishesARotationThatACrashCutShort() throws Exception {
        var folder = Files.createDirectories(directory.resolve("ns_pod_uid/main"));
        Files.writeString(folder.resolve("0.log.20260101-000000.000"), "a line\n");
        Files.writeString(folder.resolve("1.log"), "a line\n");
        var reopened = new ArrayList<Path>();
        var rotator =
                new LogRotator(
                        new LogFiles(directory),
                        LogRotation.kubelets(),
                        () -> Instant.parse("2026-01-01T00:00:00Z"));
        rotator.rotate(log -> () -> reopened.add(log));
        assertThat(reopened).containsExactly(folder.resolve("0.log"));
    }
}
