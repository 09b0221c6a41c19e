package dev.kaptan.client.event;

import dev.kaptan.plugin.controller.EventType;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Classifies an event as new, repeated or rate-limited, following client-go's {@code tools/record}.
 * A source may emit a burst of 25 events per object and type, then one every five minutes. Once ten
 * events differ only in their message, they are aggregated into one Event. Aggregation ends after
 * ten minutes without such an event.
 */
final class EventCorrelator {
    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);
    private static final int AGGREGATE_THRESHOLD = 10;
    private static final Duration AGGREGATE_INTERVAL = Duration.ofMinutes(10);
    private static final int CACHE_SIZE = 4096;

    private final Map<Object, TokenBucket> buckets = newLruCache();
    private final Map<Object, SimilarMessages> similar = newLruCache();
    private final Map<Object, RecordedSeries> series = newLruCache();

    /** What to do with an event. */
    sealed interface CorrelationResult {
        /**
         * The event is new. The caller creates an Event and passes its name to {@link #created}.
         */
        record NewEvent(EventContent event, RecordedSeries series) implements CorrelationResult {}

        /** The event is a repeat. The caller updates the existing Event. */
        record RepeatedEvent(EventContent event, String name, RecordedSeries series)
                implements CorrelationResult {}

        /** The event exceeds its object's rate limit. The caller drops it. */
        record RateLimited() implements CorrelationResult {}
    }

    /**
     * The occurrences recorded in one Event.
     *
     * @param key what the occurrences have in common
     * @param name the Event's name; null until the caller has named it
     * @param count the number of occurrences
     * @param since the time of the first occurrence
     */
    record RecordedSeries(Object key, @Nullable String name, int count, Instant since) {}

    private record RateLimitKey(String source, ObjectReference object, EventType type) {}

    private record AggregationKey(RateLimitKey subject, String reason) {}

    private record TokenBucket(double tokens, Instant at) {}

    private record SimilarMessages(Set<String> messages, Instant last) {}

    CorrelationResult correlate(EventContent event, Instant now) {
        var aggregationKey = new AggregationKey(subject(event), event.reason());
        boolean combined = shouldAggregate(aggregationKey, event.message(), now);
        var observed = observe(combined ? aggregationKey : event, now);
        if (!admit(aggregationKey.subject, now)) {
            return new CorrelationResult.RateLimited();
        }
        var recorded = combined ? event.combined() : event;
        return observed.name == null
                ? new CorrelationResult.NewEvent(recorded, observed)
                : new CorrelationResult.RepeatedEvent(recorded, observed.name, observed);
    }

    /** Records the name of the Event that was created for a series. */
    void created(RecordedSeries recorded, String name) {
        series.put(
                recorded.key,
                new RecordedSeries(recorded.key, name, recorded.count, recorded.since));
    }

    private RecordedSeries observe(Object key, Instant now) {
        var before = series.getOrDefault(key, new RecordedSeries(key, null, 0, now));
        var next = new RecordedSeries(key, before.name, before.count + 1, before.since);
        series.put(key, next);
        return next;
    }

    /**
     * Returns the rate limit key. It omits the fieldPath, so that a Pod's containers share one
     * limit. Repeated warnings do not suppress normal events.
     */
    private static RateLimitKey subject(EventContent event) {
        var whole = new ObjectReferenceBuilder(event.regarding()).withFieldPath(null).build();
        return new RateLimitKey(event.source(), whole, event.type());
    }

    private boolean admit(RateLimitKey subject, Instant now) {
        var bucket = refilled(buckets.get(subject), now);
        boolean admitted = bucket.tokens >= 1;
        buckets.put(subject, admitted ? new TokenBucket(bucket.tokens - 1, now) : bucket);
        return admitted;
    }

    private static TokenBucket refilled(@Nullable TokenBucket bucket, Instant now) {
        if (bucket == null) {
            return new TokenBucket(BURST, now);
        }
        double earned = (double) Duration.between(bucket.at, now).toMillis() / REFILL.toMillis();
        return new TokenBucket(Math.min(BURST, bucket.tokens + earned), now);
    }

    private boolean shouldAggregate(AggregationKey aggregationKey, String message, Instant now) {
        var before = similar.get(aggregationKey);
        boolean recent = before != null && !before.last.plus(AGGREGATE_INTERVAL).isBefore(now);
        var messages = before != null && recent ? before.messages : new HashSet<String>();
        similar.put(aggregationKey, new SimilarMessages(messages, now));
        if (messages.size() < AGGREGATE_THRESHOLD - 1) {
            messages.add(message);
        }
        return !messages.contains(message);
    }

    private static <V> Map<Object, V> newLruCache() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Object, V> eldest) {
                return size() > CACHE_SIZE;
            }
        };
    }
}
