package dev.kaptan.gateway.webhook;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** A thread-safe LRU cache of webhook responses with a time to live. */
public final class WebhookResponseCache<T> {

    /** The size of upstream's authorization cache. */
    private static final int MAX_ENTRIES = 8192;

    private record CacheEntry<T>(T response, long untilNanos) {}

    private final LongSupplier nanoClock;
    private final Map<String, CacheEntry<T>> entries =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, CacheEntry<T>> eldest) {
                    return size() > MAX_ENTRIES;
                }
            };

    public WebhookResponseCache(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    public synchronized @Nullable T get(String key) {
        CacheEntry<T> found = entries.get(key);
        if (found == null) {
            return null;
        }
        if (found.untilNanos() - nanoClock.getAsLong() <= 0) {
            entries.remove(key);
            return null;
        }
        return found.response();
    }

    public synchronized void put(String key, T response, Duration ttl) {
        if (ttl.isPositive()) {
            entries.put(key, new CacheEntry<>(response, nanoClock.getAsLong() + ttl.toNanos()));
        }
    }
}
