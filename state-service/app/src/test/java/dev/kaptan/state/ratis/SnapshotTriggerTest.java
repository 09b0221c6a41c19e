package dev.kaptan.state.ratis;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.RecordingStateMachine;

import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Tests that each of the three {@link SnapshotPolicy} limits triggers a snapshot on its own. */
class SnapshotTriggerTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final long UNLIMITED = Long.MAX_VALUE;

    private final RecordingStateMachine host = new RecordingStateMachine();
    private final Semaphore purged = new Semaphore(0);
    private long now;
    private long index;
    @TempDir private Path directory;

    private final SnapshotDirectory snapshots =
            new SnapshotDirectory(
                    new SimpleStateMachineStorage() {
                        @Override
                        public File getSnapshotFile(long term, long endIndex) {
                            return directory.resolve(getSnapshotFileName(term, endIndex)).toFile();
                        }
                    });

    @Test
    void triggersAtTheEntryLimitAndResetsTheCount() throws Exception {
        try (var trigger = trigger(new SnapshotPolicy(UNLIMITED, 3, HOUR))) {
            for (int round = 0; round < 2; round++) {
                apply(trigger, "a", "b");
                assertNone();
                apply(trigger, "c");
                awaitSnapshot(trigger);
            }
        }
    }

    @Test
    void triggersAtTheByteLimitButNotBelowTheLastSnapshotSize() throws Exception {
        try (var trigger = trigger(new SnapshotPolicy(10, UNLIMITED, HOUR))) {
            apply(trigger, "123456789");
            assertNone();
            apply(trigger, "0".repeat(100));
            awaitSnapshot(trigger);
            apply(trigger, "0123456789");
            assertNone();
            apply(trigger, "0".repeat(200));
            awaitSnapshot(trigger);
        }
    }

    @Test
    void triggersOnTheFirstNonEmptyEntryAfterAnHour() throws Exception {
        try (var trigger = trigger(new SnapshotPolicy(UNLIMITED, UNLIMITED, HOUR))) {
            apply(trigger, "a");
            now += HOUR.toNanos() - 1;
            apply(trigger, "b");
            assertNone();
            now++;
            apply(trigger, "c");
            awaitSnapshot(trigger);
            now += HOUR.toNanos();
            apply(trigger, "");
            assertNone();
            apply(trigger, "d");
            awaitSnapshot(trigger);
        }
    }

    private SnapshotTrigger trigger(SnapshotPolicy policy) {
        var space = new DiskSpaceGuard(directory, 1 << 20, ignored -> 1L << 40);
        return new SnapshotTrigger(host, policy, space, () -> now);
    }

    private void apply(SnapshotTrigger trigger, String... entries) {
        for (var entry : entries) {
            host.apply(bytes(entry));
            trigger.applied(
                    TermIndex.valueOf(1, index++), entry.length(), snapshots, purged::release);
        }
    }

    private void assertNone() throws InterruptedException {
        assertThat(purged.tryAcquire(50, TimeUnit.MILLISECONDS)).isFalse();
    }

    /** Also waits for the writer thread to finish, by requesting another snapshot. */
    private void awaitSnapshot(SnapshotTrigger trigger) throws Exception {
        assertThat(purged.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
        var another = trigger.request();
        apply(trigger, "demanded");
        another.get(30, TimeUnit.SECONDS);
        assertThat(purged.tryAcquire()).isTrue();
    }
}
