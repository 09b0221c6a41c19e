package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;

import java.util.List;

/**
 * How many entries to ask the store for at once. The store limits a page by number only, and an
 * entry may have 1.5 MB: a fixed number would be slow for small ones, or too much for the heap.
 */
final class AdaptivePageSize {

    static final int FIRST = 16;

    private static final int MOST = 500;
    private static final long BYTES = 4L << 20;

    private AdaptivePageSize() {}

    /** The limit after a page: for some megabytes, should the next entries be like the last. */
    static int after(int limit, List<Entry> page) {
        long bytes = page.stream().mapToLong(entry -> entry.value().length).sum();
        long fitting = BYTES * page.size() / Math.max(1, bytes);
        return (int) Math.clamp(fitting, 1, Math.min(MOST, 8L * limit));
    }
}
