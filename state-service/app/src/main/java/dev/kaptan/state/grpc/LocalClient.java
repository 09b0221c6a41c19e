package dev.kaptan.state.grpc;

import dev.kaptan.state.auth.Caller;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.ReadView;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;
import dev.kaptan.state.watch.WatchHub;
import dev.kaptan.state.watch.WatchSubscriber;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The Java port of a member, for an API server in the same process. It skips gRPC, but enforces the
 * same limits and throws the same errors. Its caller has root permissions, and shares the store's
 * byte arrays.
 */
public final class LocalClient {

    private static final long TIMEOUT_SECONDS = 10;

    private final StateStore store;
    private final WatchHub hub;
    private final StorageQuota quota;

    public LocalClient(StateStore store, WatchHub hub, long quotaBytes) {
        this.store = store;
        this.hub = hub;
        this.quota = new StorageQuota(store, quotaBytes);
    }

    /** Returns whether this member has applied etcd's {@code auth enable}. */
    public boolean isAuthEnabled() {
        return store.readLocally().auth().enabled();
    }

    /** Reads from a linearizable view. */
    public <T> T read(Function<ReadView, T> reader) {
        return call(() -> reader.apply(KvService.requireNotCorrupt(await(store.readAsync()))));
    }

    /**
     * Commits a transaction.
     *
     * @param bytes the size of its keys and values
     */
    public CommandOutcome.Succeeded write(KvOperation.Txn txn, int bytes) {
        return call(() -> {
            if (txn.growsStore()) {
                await(quota.admit(bytes));
            }
            if (bytes > KvService.MAX_REQUEST_BYTES) {
                throw EtcdError.REQUEST_TOO_LARGE.exception();
            }
            return execute(txn);
        });
    }

    /** Creates a lease and returns its ID. */
    public long grantLease(long ttlSeconds) {
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        return call(() -> {
            await(quota.admit(0));
            execute(
                    new StoreCommand.LeaseGrant(
                            id, Math.max(LeaseService.MIN_TTL_SECONDS, ttlSeconds)));
            return id;
        });
    }

    /** Compacts all earlier revisions, removes them from the log, and returns the newest. */
    public long discardHistory() {
        long revision = read(ReadView::revision);
        return call(() -> {
            if (revision > store.local().compactedRevision()) {
                execute(new StoreCommand.Compact(revision));
            }
            store.snapshot();
            return revision;
        });
    }

    /** Returns the applied state, from whose history watches read their events. */
    public MvccStore applied() {
        return store.local();
    }

    /**
     * Signals new revisions. After a signal, the next one requires {@link WatchSubscriber#take}.
     *
     * @param signal must not block
     */
    public WatchSubscriber subscribe(Runnable signal) {
        var subscriber = hub.subscribe(signal);
        subscriber.watch(new KeyRange(new byte[0], null), 0);
        return subscriber;
    }

    private CommandOutcome.Succeeded execute(StoreCommand command) {
        return await(
                store.submit(
                        store.readLocally().auth().enabled()
                                ? new StoreCommand.WithCaller(Caller.INTERNAL, command)
                                : command));
    }

    private static <T> T call(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw GrpcErrorMapper.toStatus(e);
        }
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new CompletionException(e.getCause());
        } catch (TimeoutException e) {
            throw EtcdError.TIMEOUT.exception();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw EtcdError.TIMEOUT.exception();
        }
    }
}
