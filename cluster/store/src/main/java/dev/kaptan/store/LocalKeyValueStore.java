package dev.kaptan.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.gateway.store.EtcdErrorMapper;
import dev.kaptan.gateway.store.EtcdLeaseManager;
import dev.kaptan.gateway.store.StoreCallMonitor;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.mvcc.CommandResult;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.ReadView;
import dev.kaptan.state.mvcc.TxnComparison;

import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Connects the API server to the store member in its process, through the member's Java port. */
public final class LocalKeyValueStore implements KeyValueStore {

    /** Handles a full disk. The defaults know nothing about the disk. */
    public interface DiskGuard {

        DiskGuard NONE = new DiskGuard() {};

        /** Performs a write, and may repeat it. */
        default <T> T write(KvOperation change, Supplier<T> write) {
            return write.get();
        }

        /** As {@link KeyValueStore#diskFailure}. */
        default @Nullable String failure() {
            return null;
        }
    }

    private static final long START_TIMEOUT_SECONDS = 10;

    private final CompletableFuture<LocalClient> member;
    private final DiskGuard disk;
    private final StoreCallMonitor monitor;
    private final EtcdLeaseManager leases;
    private final Runnable stopMember;
    private @Nullable LocalWatchDispatcher watches;

    /**
     * @param member completes when the member has recovered its data; calls wait for that
     */
    public LocalKeyValueStore(
            CompletableFuture<LocalClient> member,
            DiskGuard disk,
            Clock clock,
            MeterRegistry meters) {
        this(member, disk, clock, meters, () -> {});
    }

    LocalKeyValueStore(
            CompletableFuture<LocalClient> member,
            DiskGuard disk,
            Clock clock,
            MeterRegistry meters,
            Runnable stopMember) {
        this.stopMember = stopMember;
        this.disk = disk;
        this.member = member;
        this.monitor = new StoreCallMonitor(meters);
        this.leases =
                new EtcdLeaseManager(
                        seconds -> translated(0, client -> client.grantLease(seconds)), clock);
    }

    @Override
    public @Nullable Entry get(String key) {
        var range = range(KeyRange.single(key.getBytes(UTF_8)), 0, 0);
        return first(call("get", 0, client -> client.read(view -> view.range(range))));
    }

    @Override
    public RangeResult list(String prefix, @Nullable String startAfter, int limit, long revision) {
        var start = (startAfter == null ? prefix : startAfter + '\0').getBytes(UTF_8);
        var range = range(new KeyRange(start, prefixRange(prefix).end()), limit, revision);
        return call("list", revision, client -> client.read(view -> list(view, range)));
    }

    private static RangeResult list(ReadView view, KvOperation.Range range) {
        var found = view.range(range);
        var entries = found.entries().stream().map(LocalKeyValueStore::entry).toList();
        return new RangeResult(
                entries,
                range.revision() > 0 ? range.revision() : view.revision(),
                found.more(),
                found.more() ? found.count() - entries.size() : 0);
    }

    @Override
    public long currentRevision() {
        return call("revision", 0, client -> client.read(ReadView::revision));
    }

    @Override
    public WriteOutcome put(String key, byte[] value, long expectedModRevision) {
        return put(key, value, expectedModRevision, 0);
    }

    @Override
    public WriteOutcome putExpiring(
            String key, byte[] value, long expectedModRevision, long ttlSeconds) {
        return put(key, value, expectedModRevision, leases.leaseFor(ttlSeconds));
    }

    private WriteOutcome put(String key, byte[] value, long expectedModRevision, long lease) {
        var name = key.getBytes(UTF_8);
        return commit(
                expectedModRevision == 0 ? "create" : "update",
                KeyRange.single(name),
                expectedModRevision,
                new KvOperation.Put(name, value, lease, false, false, false),
                name.length + value.length);
    }

    @Override
    public WriteOutcome delete(String key, long expectedModRevision) {
        var single = KeyRange.single(key.getBytes(UTF_8));
        return commit(
                "delete", single, expectedModRevision, new KvOperation.Delete(single, false), 0);
    }

    private WriteOutcome commit(
            String operation,
            KeyRange key,
            long expectedModRevision,
            KvOperation change,
            int bytes) {
        var unchanged =
                new TxnComparison(
                        key,
                        TxnComparison.Relation.EQUAL,
                        new TxnComparison.Operand.ModRevision(expectedModRevision));
        var txn =
                new KvOperation.Txn(List.of(unchanged), List.of(change), List.of(range(key, 0, 0)));
        var done = disk.write(change, () -> call(operation, 0, client -> client.write(txn, bytes)));
        var result = (CommandResult.Txn) done.result();
        return result.succeeded()
                ? new WriteOutcome.Done(done.revision())
                : new WriteOutcome.Conflict(
                        first((CommandResult.Range) result.results().getFirst()));
    }

    @Override
    public @Nullable String diskFailure() {
        return disk.failure();
    }

    @Override
    public AutoCloseable watch(String prefix, long startRevision, Listener listener) {
        return watches(client()).watch(prefixRange(prefix), startRevision, listener);
    }

    @Override
    public void requestProgress() {
        watches(client()).requestProgress();
    }

    @Override
    public void discardHistory() {
        translated(0, LocalClient::discardHistory);
    }

    private synchronized LocalWatchDispatcher watches(LocalClient client) {
        if (watches == null) {
            watches = new LocalWatchDispatcher(client);
        }
        return watches;
    }

    @Override
    public synchronized void close() {
        if (watches != null) {
            watches.close();
        }
        stopMember.run();
    }

    private <T> T call(String operation, long revision, Function<LocalClient, T> call) {
        return monitor.timed(operation, () -> translated(revision, call));
    }

    private <T> T translated(long revision, Function<LocalClient, T> call) {
        var client = client();
        try {
            return call.apply(client);
        } catch (RuntimeException e) {
            throw EtcdErrorMapper.of(e, revision);
        }
    }

    private LocalClient client() {
        try {
            return member.get(START_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw StoreException.unavailable("the store has not started", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StoreException.unavailable("interrupted while the store starts", e);
        }
    }

    /** Incrementing the last byte cannot overflow, because UTF-8 has no byte 0xff. */
    private static KeyRange prefixRange(String prefix) {
        var start = prefix.getBytes(UTF_8);
        if (start.length == 0) {
            return new KeyRange(start, null);
        }
        var end = start.clone();
        end[end.length - 1]++;
        return new KeyRange(start, end);
    }

    private static KvOperation.Range range(KeyRange keys, int limit, long revision) {
        return new KvOperation.Range(
                keys,
                limit,
                revision,
                RangeSort.NONE,
                false,
                false,
                KvOperation.RevisionBounds.NONE);
    }

    private static @Nullable Entry first(CommandResult.Range found) {
        return found.entries().isEmpty() ? null : entry(found.entries().getFirst());
    }

    static Entry entry(KeyValue stored) {
        return new Entry(
                new String(stored.key(), UTF_8),
                stored.value(),
                stored.createRevision(),
                stored.modRevision());
    }
}
