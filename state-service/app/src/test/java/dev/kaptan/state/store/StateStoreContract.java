package dev.kaptan.state.store;

import static dev.kaptan.state.TestBytes.bytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.kaptan.state.log.ReplicatedLog;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.mvcc.TxnComparison;
import dev.kaptan.state.watch.WatchHub;
import dev.kaptan.state.watch.WatchSubscriber;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;

/** The contract that the store must satisfy on any log. */
abstract class StateStoreContract {

    private static final int CLIENTS = 8;
    private static final int ROUNDS = 30;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private WatchHub hub = new WatchHub();
    private ReplicatedLog<List<CommandOutcome>> log;
    private StateStore store;

    /** Opens the log on the test's storage, which starts empty and is kept across reopens. */
    protected abstract ReplicatedLog<List<CommandOutcome>> open(StoreStateMachine host)
            throws IOException;

    @BeforeEach
    void openStore() throws IOException {
        var host = new StoreStateMachine();
        hub = new WatchHub();
        host.addListener(hub);
        log = open(host);
        store = new StateStore(log, host, threads);
    }

    @AfterEach
    void closeStore() {
        log.close();
        threads.shutdownNow();
    }

    @Test
    void readsWhatWasWritten() {
        var done = store.execute(put("a", "1"));
        assertThat(done.revision()).isEqualTo(2);
        assertThat(text(get("a").value())).isEqualTo("1");
        assertThat(get("a").modRevision()).isEqualTo(2);
    }

    @Test
    void throwsForARejectedCommandAndKeepsWorking() {
        assertThatExceptionOfType(RequestRejectedException.class)
                .isThrownBy(() -> store.execute(new StoreCommand.LeaseRevoke(7)))
                .returns(
                        RequestRejectedException.Reason.LEASE_NOT_FOUND,
                        RequestRejectedException::reason);
        assertThat(store.execute(put("a", "1")).revision()).isEqualTo(2);
    }

    @Test
    void concurrentIncrementsAreNotLost() throws Exception {
        store.execute(put("counter", "0"));
        inParallel(() -> {
            for (int round = 0; round < ROUNDS; round++) {
                increment("counter");
            }
        });
        assertThat(text(get("counter").value())).isEqualTo("" + CLIENTS * ROUNDS);
        assertThat(get("counter").version()).isEqualTo(CLIENTS * ROUNDS + 1);
    }

    @Test
    void watchersSeeEveryRevisionOnceAndInOrder() throws Exception {
        var signals = new AtomicInteger();
        var subscriber = hub.subscribe(signals::incrementAndGet);
        subscriber.watch(new KeyRange(bytes("k"), bytes("l")), 0);
        var seen = new ArrayList<Long>();
        var reader =
                threads.submit(() -> {
                    while (seen.size() < CLIENTS * ROUNDS) {
                        read(subscriber, seen);
                        Thread.sleep(1);
                    }
                    return seen;
                });
        inParallel(() -> {
            for (int round = 0; round < ROUNDS; round++) {
                store.execute(put("k" + round, "v"));
                store.execute(put("other", "v"));
            }
        });
        assertThat(reader.get()).hasSize(CLIENTS * ROUNDS).doesNotHaveDuplicates().isSorted();
        assertThat(signals.get()).isPositive();
    }

    @Test
    void pendingWatchReadsCoverEverythingAcknowledged() {
        var subscriber = hub.subscribe(() -> {});
        var watch = subscriber.watch(KeyRange.single(bytes("a")), 0);
        for (int round = 0; round < ROUNDS; round++) {
            long revision = store.execute(put("a", "v")).revision();
            var due = subscriber.take();
            assertThat(due.upTo()).isGreaterThanOrEqualTo(revision);
            assertThat(due.reads())
                    .containsExactly(new WatchSubscriber.PendingRead(watch, revision));
        }
        assertThat(subscriber.take().reads()).isEmpty();
        subscriber.close();
        assertThat(hub.watchers()).isZero();
    }

    @Test
    void aRestartKeepsKeysRevisionsLeasesAndHistory() throws IOException {
        store.execute(new StoreCommand.LeaseGrant(5, 60));
        store.execute(new KvOperation.Put(bytes("l"), bytes("1"), 5, false, false, false));
        store.execute(put("a", "1"));
        log.snapshot();
        store.execute(put("a", "2"));
        var before = get("a");
        log.close();
        openStore();
        assertThat(get("a")).usingRecursiveComparison().isEqualTo(before);
        assertThat(text(get("a", 3).value())).isEqualTo("1");
        assertThat(store.read().leaseTtlSeconds(5)).isEqualTo(60);
        store.execute(new StoreCommand.LeaseRevoke(5));
        assertThat(store.read().range(query("l", 0)).entries()).isEmpty();
    }

    @Test
    void compactionDiscardsOldRevisionsAndKeepsNewOnes() {
        LongStream.range(0, 10).forEach(i -> store.execute(put("a", "" + i)));
        store.execute(new StoreCommand.Compact(8));
        assertThat(text(get("a", 8).value())).isEqualTo("6");
        assertThatExceptionOfType(RequestRejectedException.class)
                .isThrownBy(() -> get("a", 7))
                .returns(
                        RequestRejectedException.Reason.COMPACTED,
                        RequestRejectedException::reason);
        assertThatExceptionOfType(RequestRejectedException.class)
                .isThrownBy(() -> store.execute(new StoreCommand.Compact(100)))
                .returns(
                        RequestRejectedException.Reason.FUTURE_REVISION,
                        RequestRejectedException::reason);
    }

    private void read(WatchSubscriber subscriber, List<Long> seen) {
        var due = subscriber.take();
        for (var reading : due.reads()) {
            for (long revision = reading.from(); revision <= due.upTo(); revision++) {
                long number = revision;
                store.local()
                        .events(
                                revision,
                                event -> {
                                    if (reading.watch().range().contains(event.entry().key())) {
                                        seen.add(number);
                                    }
                                });
            }
        }
    }

    private void increment(String key) {
        boolean done = false;
        while (!done) {
            var current = get(key);
            var value = "" + (Integer.parseInt(text(current.value())) + 1);
            var unchanged =
                    new TxnComparison(
                            KeyRange.single(bytes(key)),
                            TxnComparison.Relation.EQUAL,
                            new TxnComparison.Operand.ModRevision(current.modRevision()));
            var txn = new KvOperation.Txn(List.of(unchanged), List.of(put(key, value)), List.of());
            done = ((CommandResult.Txn) store.execute(txn).result()).succeeded();
        }
    }

    private void inParallel(Runnable work) throws Exception {
        var running = LongStream.range(0, CLIENTS).mapToObj(i -> threads.submit(work)).toList();
        for (var each : running) {
            each.get();
        }
    }

    private KeyValue get(String key) {
        return get(key, 0);
    }

    private KeyValue get(String key, long revision) {
        return store.read().range(query(key, revision)).entries().getFirst();
    }

    private static KvOperation.Range query(String key, long revision) {
        return new KvOperation.Range(
                KeyRange.single(bytes(key)),
                0,
                revision,
                RangeSort.NONE,
                false,
                false,
                KvOperation.RevisionBounds.NONE);
    }

    private static KvOperation.Put put(String key, String value) {
        return new KvOperation.Put(bytes(key), bytes(value), 0, false, false, false);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
