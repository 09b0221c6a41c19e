package dev.kaptan.state.grpc;

import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/**
 * Limits the size of the store. As in etcd, the first request over the limit raises the NOSPACE
 * alarm. All members then reject writes that add data until a client disarms it.
 */
final class StorageQuota {

    private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);

    /** etcd's estimate of the per-entry overhead. */
    private static final int OVERHEAD_BYTES = 256;

    private static final CompletableFuture<?> ADMITTED = CompletableFuture.completedFuture(null);

    private final StateStore store;
    private final long bytes;

    StorageQuota(StateStore store, long bytes) {
        this.store = store;
        this.bytes = bytes;
    }

    /**
     * Checks that a request fits the quota. If not, raises the NOSPACE alarm and fails the future
     * with etcd's no-space error, or throws that error if the alarm is already active.
     */
    CompletableFuture<?> admit(long requestBytes) {
        var size = store.local().size();
        if (size.live() + size.superseded() + requestBytes + OVERHEAD_BYTES <= bytes) {
            return ADMITTED;
        }
        var alarm = new Alarms.Alarm(store.status().self().id(), Alarms.AlarmKind.NO_SPACE);
        if (!store.readLocally().alarms().active().contains(alarm)) {
            LOG.error(
                    "the store has reached its quota of {} bytes; delete keys or compact and then"
                            + " disarm the alarm, or increase kaptan.state.quota",
                    bytes);
            return store.submit(new StoreCommand.SetAlarm(alarm, true))
                    .thenApply(StorageQuota::reject);
        }
        throw EtcdError.NO_SPACE.exception();
    }

    private static Object reject(CommandOutcome.Succeeded raised) {
        throw EtcdError.NO_SPACE.exception();
    }

    long bytes() {
        return bytes;
    }
}
