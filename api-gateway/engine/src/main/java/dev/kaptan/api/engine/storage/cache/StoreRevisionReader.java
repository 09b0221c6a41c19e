package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.CoalescedCall;

/**
 * Reads the store's current revision; concurrent callers share one request. Also requests a
 * progress notification, so that the watch caches reach that revision.
 */
public final class StoreRevisionReader {

    private final CoalescedCall<Long> current;

    public StoreRevisionReader(KeyValueStore store) {
        this.current =
                CoalescedCall.ofBlocking(() -> {
                    long revision = store.currentRevision();
                    store.requestProgress();
                    return revision;
                });
    }

    /**
     * Returns the store's revision at some time after this call started.
     *
     * @throws StoreException if the store does not respond
     */
    public long read() {
        try {
            return current.get();
        } catch (StoreException e) {
            // Wrap the exception, which concurrent callers share, to give each its own stack trace.
            throw StoreException.unavailable(String.valueOf(e.getMessage()), e);
        }
    }
}
