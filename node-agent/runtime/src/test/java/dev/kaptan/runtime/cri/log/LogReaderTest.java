package dev.kaptan.runtime.cri.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.CollectingLogSink;
import dev.kaptan.runtime.LogOptions;
import dev.kaptan.runtime.LogRotation;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests log files in the engines' format, without an engine. */
class LogReaderTest {

    private static final String TIME = "2026-12-17T20:00:0%d.000000001+01:00";

    @TempDir private Path root;
    private Path log;
    private int seconds;

    @BeforeEach
    void makeDirectory() throws IOException {
        log = Files.createDirectories(root.resolve("pod/main")).resolve("0.log");
    }

    @Test
    void joinsPartialLinesAndTimestampsTheirStart() throws Exception {
        write("stdout P one ", "stderr F warning", "stdout P line", "stdout F ", "stdout F two");
        assertThat(read(LogOptions.all()).stdout()).isEqualTo("one line\ntwo\n");
        var stamped = read(new LogOptions(false, true, null, null, null));
        assertThat(stamped.stdout())
                .isEqualTo(TIME.formatted(0) + " one line\n" + TIME.formatted(4) + " two\n");
        assertThat(stamped.stderr()).isEqualTo(TIME.formatted(1) + " warning\n");
    }

    @Test
    void skipsMalformedLines() throws Exception {
        write("stdout F good");
        Files.writeString(log, "\n\0\0\0\nstdout\na b c d\n", StandardOpenOption.APPEND);
        write("stdout F again");
        assertThat(read(LogOptions.all()).stdout()).isEqualTo("good\nagain\n");
    }

    @Test
    void readsNothingIfTheFileDoesNotExistYet() throws Exception {
        assertThat(read(LogOptions.all()).stdout()).isEmpty();
        assertThat(read(new LogOptions(false, false, null, 3L, null)).stdout()).isEmpty();
    }

    @Test
    void findsTheLastLinesInRotatedFiles() throws Exception {
        write("stdout F 1", "stdout F 2", "stdout F 3");
        rotate();
        write("stdout F 4", "stdout P 5 ", "stdout F five");
        rotate();
        write("stdout F 6");
        assertThat(tail(1)).isEqualTo("6\n");
        assertThat(tail(2)).isEqualTo("5 five\n6\n");
        assertThat(tail(5)).isEqualTo("2\n3\n4\n5 five\n6\n");
        assertThat(tail(50)).startsWith("1\n2\n");
    }

    private String tail(long lines) throws Exception {
        return read(new LogOptions(false, false, null, lines, null)).stdout();
    }

    @Test
    void startsAtAnInstant() throws Exception {
        write("stdout F 0", "stdout F 1", "stdout F 2");
        Instant second = Instant.parse(TIME.formatted(1));
        assertThat(read(new LogOptions(false, false, second, null, null)).stdout())
                .isEqualTo("1\n2\n");
    }

    /**
     * Covers what can happen between two polls: one rotation, two, or one during a half-written
     * line.
     */
    @Test
    void followsThroughRotations() throws Exception {
        write("stdout F begin");
        var log = new CollectingLogSink();
        var syncs = new AtomicInteger();
        LogReader.copy(
                this.log, LogOptions.following(), log, () -> change(syncs.incrementAndGet()));
        assertThat(log.stdout()).isEqualTo("begin\none\ntwo\nthree\nfour\nfive\nlast\n");
    }

    private boolean change(int poll) {
        try {
            switch (poll) {
                case 1 -> {
                    write("stdout F one");
                    rotate();
                    write("stdout F two");
                }
                case 2 -> {
                    rotate();
                    write("stdout F three");
                    rotate();
                    write("stdout F four");
                }
                case 3 -> Files.writeString(log, TIME.formatted(9), StandardOpenOption.APPEND);
                case 4 -> Files.writeString(log, " stdout F five\n", StandardOpenOption.APPEND);
                default -> write("stdout F last");
            }
            return poll < 5;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void keepsMaxFilesAndSkipsLogsWithoutAWriter() throws Exception {
        var clock = new AtomicInteger();
        var rotator =
                new LogRotator(
                        new LogFiles(root),
                        new LogRotation("100", 3),
                        () -> Instant.ofEpochSecond(clock.incrementAndGet()));
        for (int i = 0; i < 5; i++) {
            write("stdout F " + "x".repeat(100));
            rotator.rotate(found -> found.equals(log) ? () -> {} : null);
        }
        assertThat(LogFiles.parts(log)).hasSize(2).doesNotContain(log);
        write("stdout F " + "x".repeat(100));
        rotator.rotate(found -> null);
        assertThat(LogFiles.parts(log)).hasSize(3).last().isEqualTo(log);
        LogFiles.remove(log);
        assertThat(root).isEmptyDirectory();
    }

    private void write(String... lines) throws IOException {
        for (String line : lines) {
            Files.writeString(
                    log,
                    TIME.formatted(seconds++ % 10) + " " + line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }

    private void rotate() throws IOException {
        Files.move(log, log.resolveSibling("0.log.20261217-20000" + LogFiles.parts(log).size()));
    }

    private CollectingLogSink read(LogOptions options) throws Exception {
        var collected = new CollectingLogSink();
        LogReader.copy(log, options, collected, () -> false);
        return collected;
    }
}
