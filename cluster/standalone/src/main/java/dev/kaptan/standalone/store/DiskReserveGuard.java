package dev.kaptan.standalone.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.store.LocalKeyValueStore;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.function.Supplier;

/** Lets the writes that can free a full disk use the {@link DiskReserve}. */
record DiskReserveGuard(DiskReserve reserve) implements LocalKeyValueStore.DiskGuard {

    private static final Logger LOG = LoggerFactory.getLogger(DiskReserveGuard.class);
    private static final String NODES = "/registry/minions/";

    /** The message of etcd's {@code ErrNoSpace}. */
    private static final String NO_SPACE = "database space exceeded";

    /** Repeats a write that a full disk has rejected, if it may use the reserve. */
    @Override
    public <T> T write(KvOperation change, Supplier<T> write) {
        for (boolean last = false; ; ) {
            try {
                return write.get();
            } catch (StoreException e) {
                if (last || !String.valueOf(e.getMessage()).contains(NO_SPACE)) {
                    throw e;
                }
                if (reserve.release(slicesDeniedTo(change))) {
                    LOG.warn(
                            "The disk is full, using a part of the reserve in {}",
                            reserve.dataDirectory());
                } else {
                    last = true; // a concurrent write may have released a slice
                }
            }
        }
    }

    /**
     * Deletions may use the whole reserve, as may the updates of a terminating object. A Node may
     * use two slices, to report DiskPressure.
     */
    private static int slicesDeniedTo(KvOperation change) {
        if (!(change instanceof KvOperation.Put put)
                || new String(put.value(), UTF_8).contains("\"deletionTimestamp\":\"")) {
            return 0;
        }
        return new String(put.key(), UTF_8).startsWith(NODES)
                ? DiskReserve.SLICES - 2
                : DiskReserve.SLICES;
    }

    @Override
    public String failure() {
        return reserve.isDiskFull() ? "the store's disk is full" : "";
    }
}
