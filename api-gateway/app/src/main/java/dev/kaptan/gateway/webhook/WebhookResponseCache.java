package dev.kaptan.gateway.webhook;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Remembers answers for some time, those that were asked for last. For many threads. */
final class WebhookResponseCache<T> {

    /** Upstream's, of authorization. */
    private static final int MOST = 8192;

    private record CacheEntry<T>(T answer, long untilNanos) {}

    private final LongSupplier nanoClock;
    private final Map<String, CacheEntry<T>> known =
            new LinkedHashMap<>(16, 0.75f, true) {
                private static final long serialVersionUID = 1L;

                @Override
                protected boolean removeEldestEntry(Map.Entry<String, CacheEntry<T>> eldest) {
                    return size() > MOST;
                }
            };

    WebhookResponseCache(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    synchronized @Nullable T get(String question) {
        CacheEntry<T> found = known.get(question);
        if (found == null) {
            return null;
        }
        if (found.untilNanos() - nanoClock.getAsLong() <= 0) {
            known.remove(question);
            return null;
        }
        return found.answer();
    }

    synchronized void put(String question, T answer, Duration time) {
        if (time.isPositive()) {
            known.put(question, new CacheEntry<>(answer, nanoClock.getAsLong() + time.toNanos()));
        }
    }
}
