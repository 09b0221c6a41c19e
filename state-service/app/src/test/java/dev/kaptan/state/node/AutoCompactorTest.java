package dev.kaptan.state.node;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.state.log.InMemoryLog;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.store.StoreStateMachine;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class AutoCompactorTest {

    private final StoreStateMachine host = new StoreStateMachine();
    private final StateStore store =
            new StateStore(
                    new InMemoryLog<>(host, new InMemoryLog.SimulatedDisk()), host, Runnable::run);
    private long now = Long.MAX_VALUE - 1_000;

    @Test
    void keepsRevisionsWithinTheRetentionTime() {
        var compaction = compaction(Long.MAX_VALUE);
        put(10);
        advanceTime(Duration.ofMinutes(5));
        compaction.check();
        assertThat(compacted()).as("what was there at the start").isEqualTo(1);
        long young = store.local().revision();
        put(10);
        advanceTime(Duration.ofMinutes(4));
        compaction.check();
        assertThat(compacted()).isEqualTo(1);
        advanceTime(Duration.ofMinutes(1));
        compaction.check();
        assertThat(compacted()).isEqualTo(young);
    }

    @Test
    void writesNothingWhenTheStoreIsIdle() {
        var compaction = compaction(Long.MAX_VALUE);
        advanceTime(Duration.ofMinutes(5));
        compaction.check();
        long applied = store.status().appliedIndex();
        advanceTime(Duration.ofMinutes(5));
        compaction.check();
        assertThat(store.status().appliedIndex()).isEqualTo(applied);
    }

    @Test
    void keepsTheConfiguredNumberOfRevisions() {
        var compaction = compaction(new HistoryRetention(Duration.ZERO, 100, Long.MAX_VALUE));
        put(50);
        compaction.check();
        assertThat(compacted()).as("fewer than that").isZero();
        put(200);
        compaction.check();
        assertThat(compacted()).isEqualTo(store.local().revision() - 100);
    }

    @Test
    void keepsHistoryIfCompactionIsManual() {
        var compaction = compaction(new HistoryRetention(Duration.ZERO, 0, Long.MAX_VALUE));
        put(50);
        advanceTime(Duration.ofDays(1));
        compaction.check();
        assertThat(compacted()).isZero();
        store.execute(new StoreCommand.Compact(20));
        assertThat(compacted()).isEqualTo(20);
    }

    @Test
    void dropsTheOlderHalfWhenHistoryIsTooLarge() {
        var compaction = compaction(100_000);
        put(1_000);
        assertThat(store.local().size().superseded()).isGreaterThan(100_000);
        compaction.check();
        assertThat(compacted()).isBetween(490L, 510L);
        while (store.local().size().superseded() > 100_000) {
            compaction.check();
        }
        assertThat(compacted()).isLessThan(store.local().revision());
    }

    private AutoCompactor compaction(long bytes) {
        return compaction(new HistoryRetention(Duration.ofMinutes(5), 0, bytes));
    }

    private AutoCompactor compaction(HistoryRetention retention) {
        return new AutoCompactor(store, retention, () -> now);
    }

    private void put(int count) {
        var key = bytes("key");
        for (int i = 0; i < count; i++) {
            store.execute(new KvOperation.Put(key, key, 0, false, false, false));
        }
    }

    private void advanceTime(Duration duration) {
        now += duration.toNanos();
    }

    private long compacted() {
        return store.local().compactedRevision();
    }
}
