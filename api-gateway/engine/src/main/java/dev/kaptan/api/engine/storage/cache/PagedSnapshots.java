package dev.kaptan.api.engine.storage.cache;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.function.LongSupplier;

/**
 * The states whose lists have further pages, so that they outlast the event history of a busy
 * resource. A state shares all objects with the cache but those that have changed since, so it is
 * dropped once too many have. Thread-safe.
 */
final class PagedSnapshots {

    static final int MAX_SNAPSHOTS = 16;
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    /**
     * @param supersededBefore the value of {@link #superseded} at the list's first page
     */
    private record Retained(CacheSnapshot state, long supersededBefore, long usedAt) {}

    private final long maxBytes;
    private final LongSupplier nanoClock;

    /** By revision, the least recently used first. */
    private final LinkedHashMap<Long, Retained> retained = new LinkedHashMap<>();

    private long superseded;

    /**
     * @param maxBytes the most that the states may keep alive
     */
    PagedSnapshots(long maxBytes, LongSupplier nanoClock) {
        this.maxBytes = maxBytes;
        this.nanoClock = nanoClock;
    }

    synchronized void retain(CacheSnapshot state) {
        var known = retained.remove(state.revision());
        long before = known == null ? superseded : known.supersededBefore();
        retained.put(state.revision(), new Retained(state, before, nanoClock.getAsLong()));
        if (retained.size() > MAX_SNAPSHOTS) {
            retained.pollFirstEntry();
        }
    }

    synchronized @Nullable CacheSnapshot at(long revision) {
        var known = retained.get(revision);
        return known == null ? null : known.state();
    }

    /** Records that the cache has replaced or removed objects of that size, which may be 0. */
    synchronized void onSuperseded(long bytes) {
        superseded += bytes;
        if (!retained.isEmpty()) {
            long idleSince = nanoClock.getAsLong() - IDLE_TIMEOUT.toNanos();
            retained.values()
                    .removeIf(each ->
                            superseded - each.supersededBefore() > maxBytes
                                    || each.usedAt() - idleSince < 0);
        }
    }

    synchronized void clear() {
        retained.clear();
    }
}
