package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.kaptan.state.log.RecordingStateMachine;
import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.log.ReplicatedLogContract;
import dev.kaptan.state.log.ReplicatedLogException;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

class RatisLogTest extends ReplicatedLogContract {

    @TempDir private Path directory;

    @Override
    protected ReplicatedLog<Integer> open(RecordingStateMachine host) throws IOException {
        return TestRatisLogs.open(directory, 4 * TestRatisLogs.SEGMENT_BYTES, host);
    }

    @Test
    void truncatesAPartiallyWrittenLastEntry() throws IOException {
        appendMany("a");
        log.close();
        var file = files("current", "log_inprogress").getFirst();
        // An entry's length and first bytes, as left by an unacknowledged write.
        Files.write(file, new byte[] {40, 8, 1, 16, 26, 1}, StandardOpenOption.APPEND);
        Files.write(file, new byte[100], StandardOpenOption.APPEND);
        host = new RecordingStateMachine();
        log = open(host);
        log.append(bytes("b"));
        assertThat(host.entries()).startsWith("a0").endsWith("a24", "b").hasSize(26);
    }

    /**
     * Later versions must read older directories. docs/reference/state-format.md lists these names.
     */
    @Test
    void keepsTheNamesOfItsFiles() throws IOException {
        log.append(bytes("a"));
        log.close();
        assertThat(files("", "guard")).hasSize(1);
        assertThat(files("current", "raft-meta")).hasSize(2);
        log = open(new RecordingStateMachine());
    }

    /** By default closing would take a second, the polling interval of Ratis' writer thread. */
    @Test
    void closesImmediatelyWhenIdle() throws IOException {
        long fastest = Long.MAX_VALUE;
        long quick = Duration.ofMillis(700).toNanos();
        for (int i = 0; i < 20 && fastest >= quick; i++) {
            long begin = System.nanoTime();
            log.close();
            fastest = Math.min(fastest, System.nanoTime() - begin);
            log = open(new RecordingStateMachine());
        }
        assertThat(fastest).isLessThan(quick);
    }

    /** As in a JVM with several clusters, all members have the default name. */
    @Test
    void closingOneLogDoesNotAffectAnotherWithTheSameName() throws Exception {
        // Threads left by other tests in this JVM exit within a second.
        TestRaftGroup.await("no others run", () -> threads("-SegmentedRaftLogWorker") == 1);
        var elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
        for (int i = 0; i < 3; i++) {
            TestRatisLogs.open(elsewhere, TestRatisLogs.NO_SNAPSHOTS, new RecordingStateMachine())
                    .close();
        }
        TestRaftGroup.await("the other writes", () -> threads("-SegmentedRaftLogWorker") == 1);
        TestRaftGroup.await("the other evicts", () -> threads("-cacheEviction-AwaitToRun") == 1);
        log.append(bytes("still"));
        assertThat(host.entries()).containsExactly("still");
    }

    private static long threads(String ending) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().endsWith(ending))
                .count();
    }

    /** Ratis closes itself in this case without notifying the application. */
    @Test
    void aFailingStateMachineStopsTheLog() throws Exception {
        log.close();
        host =
                new RecordingStateMachine() {
                    @Override
                    public Integer apply(byte[] entry) {
                        if (new String(entry, StandardCharsets.UTF_8).equals("poison")) {
                            throw new IllegalStateException("a defect");
                        }
                        return super.apply(entry);
                    }
                };
        var timeout = Duration.ofSeconds(3);
        log = TestRatisLogs.open(directory, "test", TestRatisLogs.NO_SNAPSHOTS, timeout, host);
        log.append(bytes("a"));
        assertThat(log.isOperational()).isTrue();
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> log.append(bytes("poison")));
        TestRaftGroup.await("it has closed itself", () -> !log.isOperational());
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> log.append(bytes("b")))
                .returns(ReplicatedLogException.Reason.STOPPED, ReplicatedLogException::reason);
    }

    /**
     * The member's own registration is also an entry, which may come before or after the first one.
     */
    @Test
    void rejectsALogWithoutItsLastEntry() throws IOException {
        appendMany("a");
        log.close();
        var file = files("current", "log_inprogress").getFirst();
        int torn = find(file, "a24") + 1;
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(torn);
            out.write(new byte[(int) out.length() - torn]);
        }
        assertThatIOException()
                .isThrownBy(() -> open(new RecordingStateMachine()))
                .withMessageContaining(file.toString())
                .withMessageMatching("(?s).*is damaged, entry 2[56] .*")
                .withMessageContaining("restore a backup");
    }

    @Test
    void rejectsALogThatIsCorruptInTheMiddle() throws IOException {
        appendMany("a");
        log.close();
        var file = files("current", "log_inprogress").getFirst();
        int broken = find(file, "a12");
        overwrite(file, broken, 'X');
        assertThatIOException()
                .isThrownBy(() -> open(new RecordingStateMachine()))
                .withMessageContaining("log_inprogress")
                .withMessageMatching("(?s).*is damaged, entry 1[34] .*");
        overwrite(file, broken, 'a');
        host = new RecordingStateMachine();
        log = open(host);
        log.append(bytes("b"));
        assertThat(host.entries()).hasSize(26);
    }

    @Test
    void rejectsACorruptSnapshot() throws IOException {
        appendMany("a");
        log.snapshot();
        log.close();
        var snapshot = files("sm", "snapshot.").getFirst();
        overwrite(snapshot, 2, 0x7f);
        assertThatIOException()
                .isThrownBy(() -> open(new RecordingStateMachine()))
                .withMessageContaining(snapshot.getFileName().toString());
    }

    @Test
    void purgesTheFilesThatASnapshotCovers() throws Exception {
        var large = "x".repeat(200_000);
        for (int i = 0; i < 16; i++) {
            log.append(bytes(large));
        }
        assertThat(files("current", "log_")).hasSizeGreaterThan(2);
        log.snapshot();
        Polling.await("the purge").until(() -> files("current", "log_").size() <= 1);
        assertThat(files("current", "log_")).hasSize(1);
    }

    @Test
    void reportsWhyASnapshotFailedAndContinues() throws IOException {
        appendMany("a");
        log.snapshot();
        var folder = files("sm", "snapshot.").getFirst().getParent();
        log.append(bytes("b"));
        try (var files = Files.list(folder)) {
            for (var file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(() -> log.snapshot())
                .withMessageContaining("nothing was written")
                .withMessageContaining(folder.toString());
        Files.createDirectory(folder);
        log.append(bytes("c"));
        log.snapshot();
        assertThat(files("sm", "snapshot.")).hasSize(1);
    }

    @Test
    void reportsAFailedSnapshotToItsCaller() throws IOException {
        var broken = new AtomicBoolean(true);
        log.close();
        host =
                new RecordingStateMachine() {
                    @Override
                    public FrozenState freeze() {
                        var frozen = super.freeze();
                        return target -> {
                            if (broken.get()) {
                                throw new IllegalStateException("the machine is broken");
                            }
                            frozen.writeTo(target);
                        };
                    }
                };
        log = open(host);
        assertThatExceptionOfType(ReplicatedLogException.class)
                .isThrownBy(this::snapshotInTime)
                .withMessageContaining("nothing was written")
                .withMessageContaining("the machine is broken");
        broken.set(false);
        log.snapshot();
        assertThat(files("sm", "snapshot.")).hasSize(1);
    }

    @Test
    void rejectsTheDataOfAnotherClusterInsteadOfStartingEmpty() throws IOException {
        appendMany("a");
        log.close();
        assertThatExceptionOfType(ClusterMismatchException.class)
                .isThrownBy(() ->
                        TestRatisLogs.open(
                                directory,
                                "another",
                                TestRatisLogs.NO_SNAPSHOTS,
                                new RecordingStateMachine()))
                .withMessageContaining("has the data of another cluster")
                .withMessageContaining("not of 'another'")
                .withMessageContaining("use its original token, or another data-dir");
        host = new RecordingStateMachine();
        log = open(host);
        assertThat(host.entries()).hasSize(25);
    }

    private void snapshotInTime() {
        try {
            CompletableFuture.runAsync(log::snapshot).orTimeout(30, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ReplicatedLogException ours ? ours : e;
        }
    }

    private static int find(Path file, String text) throws IOException {
        var content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        int at = content.lastIndexOf(text);
        assertThat(at).isPositive();
        return at;
    }

    private static void overwrite(Path file, int position, int replacement) throws IOException {
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            out.seek(position);
            out.write(replacement);
        }
    }

    /**
     * Lists a single directory. A recursive walk would fail on files that are deleted concurrently.
     */
    private List<Path> files(String folder, String prefix) throws IOException {
        var parent = ClusterIdentity.groupsIn(directory).getFirst().resolve(folder);
        try (var all = Files.list(parent)) {
            return all.filter(each -> each.getFileName().toString().startsWith(prefix))
                    .filter(each -> !each.toString().endsWith(".md5"))
                    .toList();
        }
    }
}
