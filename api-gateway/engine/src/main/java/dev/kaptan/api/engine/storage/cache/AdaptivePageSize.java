package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;

import java.util.List;

/**
 * Chooses how many entries to request from the store per page. The store limits pages only by
 * count, and an entry can be 1.5 MB, so a fixed limit would be slow for small entries or exhaust
 * the heap for large ones.
 */
final class AdaptivePageSize {

    static final int INITIAL_LIMIT = 16;

    private static final int MAX_LIMIT = 500;
    private static final long TARGET_BYTES = 4L << 20;

    private AdaptivePageSize() {}

    /**
     * Returns the limit for the next page, aiming for a few megabytes based on the entry sizes in
     * this page.
     */
    static int after(int limit, List<Entry> page) {
        long bytes = page.stream().mapToLong(entry -> entry.value().length).sum();
        long fitting = TARGET_BYTES * page.size() / Math.max(1, bytes);
        return (int) Math.clamp(fitting, 1, Math.min(MAX_LIMIT, 8L * limit));
    }
}
