package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.service.concurrent.CoalescedCall;

/**
 * Reads the store's current revision, once for all requests that arrive together. Caches learn of
 * the revision from the progress report that follows.
 */
public final class RevisionBarrier {

    private final CoalescedCall<Long> current;

    public RevisionBarrier(KeyValueStore store) {
        this.current =
                CoalescedCall.ofBlocking(() -> {
                    long revision = store.currentRevision();
                    store.requestProgress();
                    return revision;
                });
    }

    /**
     * The store's revision at some moment after the call.
     *
     * @throws StoreException where the store does not answer
     */
    public long read() {
        try {
            return current.get();
        } catch (StoreException e) {
            // Callers share the failure: each throws one with its own stack trace.
            throw StoreException.unavailable(String.valueOf(e.getMessage()), e);
        }
    }
}
