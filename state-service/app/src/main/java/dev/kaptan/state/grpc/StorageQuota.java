package dev.kaptan.state.grpc;

import dev.kaptan.state.mvcc.Alarms;
import dev.kaptan.state.mvcc.StoreCommand;
import dev.kaptan.state.store.CommandOutcome;
import dev.kaptan.state.store.StateStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/**
 * Limits the size of the store. As in etcd, the first request above the limit raises an alarm on
 * all members; they refuse further additions until a client disarms it.
 */
final class StorageQuota {

    private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);

    /** What an entry costs beside its bytes, as etcd estimates. */
    private static final int OVERHEAD_BYTES = 256;

    private static final CompletableFuture<?> ADMITTED = CompletableFuture.completedFuture(null);

    private final StateStore store;
    private final long bytes;

    StorageQuota(StateStore store, long bytes) {
        this.store = store;
        this.bytes = bytes;
    }

    /**
     * Fails with etcd's error, or throws it, if a request of this size does not fit; the alarm is
     * raised before.
     */
    CompletableFuture<?> admit(long requestBytes) {
        var size = store.local().size();
        if (size.live() + size.superseded() + requestBytes + OVERHEAD_BYTES <= bytes) {
            return ADMITTED;
        }
        var alarm = new Alarms.Alarm(store.status().self().id(), Alarms.AlarmKind.NO_SPACE);
        if (!store.readLocally().alarms().active().contains(alarm)) {
            LOG.error(
                    "the store has reached its quota of {} bytes; delete or compact, then disarm"
                            + " the alarm, or give it more by kaptan.state.quota",
                    bytes);
            return store.submit(new StoreCommand.SetAlarm(alarm, true)).thenApply(StorageQuota::refuse);
        }
        throw EtcdError.NO_SPACE.exception();
    }

    private static Object refuse(CommandOutcome.Succeeded raised) {
        throw EtcdError.NO_SPACE.exception();
    }

    long bytes() {
        return bytes;
    }
}
