package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLogException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tests a log on its own file system that the test fills up. Skipped if mounting is not permitted.
 */
@Tag("nightly")
@Timeout(120)
class FullDiskTest {

    private static final String LARGE = "x".repeat(100_000);

    @TempDir private Path directory;
    private SmallDisk disk;

    @BeforeEach
    void mount() throws Exception {
        disk = SmallDisk.mount(directory);
    }

    @AfterEach
    void unmount() throws Exception {
        if (disk != null) {
            disk.close();
        }
    }

    @Test
    void stopsWritesCleanlyAndRecoversWhenSpaceIsFreed() throws IOException {
        var host = new RecordingStateMachine();
        try (var log = open(host)) {
            append(log, "a", 15);
            var hog = disk.fill();
            assertRejected(log);
            assertThat(host.entries()).as("reads go on").hasSize(15);
            log.barrier();
            Files.delete(hog);
            append(log, "b", 15);
            assertThat(host.entries()).hasSize(30).endsWith("b14" + LARGE);
        }
        assertRestartHas(30);
    }

    @Test
    void stopsBeforeItsOwnLogFillsTheDisk() throws IOException {
        var host = new RecordingStateMachine();
        int written = 0;
        try (var log = open(host)) {
            for (boolean capacity = true; capacity; ) {
                try {
                    append(log, "a" + written + "/", 1);
                    written++;
                } catch (ReplicatedLogException full) {
                    assertThat(full.reason()).isEqualTo(ReplicatedLogException.Reason.NO_SPACE);
                    capacity = false;
                }
            }
            assertThat(written).as("of 24 MB").isBetween(100, 230);
            assertThat(host.entries()).hasSize(written);
        }
        assertRestartHas(written);
    }

    @Test
    void startsOnAFullDisk() throws IOException {
        try (var log = open(new RecordingStateMachine())) {
            append(log, "a", 15);
        }
        var hog = disk.fill();
        var host = new RecordingStateMachine();
        try (var log = open(host)) {
            assertThat(host.entries()).hasSize(15);
            assertRejected(log);
            Files.delete(hog);
            append(log, "b", 1);
        }
        assertRestartHas(16);
    }

    /** Snapshots must work while writes are rejected, because they free space. */
    @Test
    void takesASnapshotThatFitsEvenIfTheReserveDoesNot() throws IOException {
        try (var log = open(new RecordingStateMachine())) {
            append(log, "a", 15);
            var hog = disk.fill();
            assertRejected(log);
            try (var file = new RandomAccessFile(hog.toFile(), "rw")) {
                file.setLength(file.length() - (4 << 20));
            }
            assertRejected(log);
            log.snapshot();
        }
        assertRestartHas(15);
    }

    private void assertRestartHas(int entries) throws IOException {
        var host = new RecordingStateMachine();
        try (var log = open(host)) {
            assertThat(host.entries()).hasSize(entries);
            assertThat(log.status().appliedIndex()).isPositive();
        }
    }

    private static void assertRejected(RatisLog<Integer> log) {
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> append(log, "c", 1))
                .returns(ReplicatedLogException.Reason.NO_SPACE, ReplicatedLogException::reason);
    }

    private static void append(RatisLog<Integer> log, String name, int count) {
        for (int i = 0; i < count; i++) {
            log.append(bytes(name + i + LARGE));
        }
    }

    private RatisLog<Integer> open(RecordingStateMachine host) throws IOException {
        return TestRatisLogs.open(directory.resolve("state"), TestRatisLogs.NO_SNAPSHOTS, host);
    }
}
