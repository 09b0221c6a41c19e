package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.CoalescedCall;

/**
 * Reads the store's current revision, once for all concurrent callers, and requests a progress
 * notification so that the watch caches reach that revision.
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
            // Callers share the failure, so each throws a new exception with its own stack trace.
            throw StoreException.unavailable(String.valueOf(e.getMessage()), e);
        }
    }
}
