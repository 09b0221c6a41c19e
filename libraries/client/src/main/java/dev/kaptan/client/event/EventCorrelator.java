package dev.kaptan.client.event;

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
 * Decides whether an event is new, a repetition, or too much, by the rules of client-go's {@code
 * tools/record}: a source tells 25 events of an object at once and one in five minutes after. Of
 * events that differ in their message alone, the tenth and all further ones share one Event, until
 * ten minutes pass without any.
 */
final class EventCorrelator {
    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);
    private static final int ALIKE = 10;
    private static final Duration ALIKE_WITHIN = Duration.ofMinutes(10);
    private static final int REMEMBERED = 4096;

    private final Map<Object, TokenBucket> buckets = bounded();
    private final Map<Object, SimilarMessages> similar = bounded();
    private final Map<Object, RecordedSeries> series = bounded();

    /** What to do with an event. */
    sealed interface CorrelationResult {
        /** Create it; {@link #created} takes its name. */
        record NewEvent(ObjectEvent event, RecordedSeries series) implements CorrelationResult {}

        /** Change the one that exists. */
        record RepeatedEvent(ObjectEvent event, String name, RecordedSeries series) implements CorrelationResult {}

        /** Drop it: its object has too many. */
        record RateLimited() implements CorrelationResult {}
    }

    /**
     * What one Event tells.
     *
     * @param key what its repetitions have in common
     * @param name of the Event; null before the server has it
     * @param count how often it happened
     * @param since when it happened first
     */
    record RecordedSeries(Object key, @Nullable String name, int count, Instant since) {}

    private record SourceAndObject(String source, ObjectReference object) {}

    private record AggregationKey(SourceAndObject subject, EventType type, String reason) {}

    private record TokenBucket(double tokens, Instant at) {}

    private record SimilarMessages(Set<String> messages, Instant last) {}

    CorrelationResult judge(ObjectEvent event, Instant now) {
        var group = new AggregationKey(subject(event), event.type(), event.reason());
        boolean combined = isOneOfMany(group, event.message(), now);
        var observed = observe(combined ? group : event, now);
        if (!admit(group.subject, now)) {
            return new CorrelationResult.RateLimited();
        }
        var told = combined ? event.combined() : event;
        return observed.name == null
                ? new CorrelationResult.NewEvent(told, observed)
                : new CorrelationResult.RepeatedEvent(told, observed.name, observed);
    }

    /** Remembers the name that an event was created under. */
    void created(RecordedSeries told, String name) {
        series.put(told.key, new RecordedSeries(told.key, name, told.count, told.since));
    }

    private RecordedSeries observe(Object key, Instant now) {
        var before = series.getOrDefault(key, new RecordedSeries(key, null, 0, now));
        var next = new RecordedSeries(key, before.name, before.count + 1, before.since);
        series.put(key, next);
        return next;
    }

    /** The containers of a Pod share its budget. */
    private static SourceAndObject subject(ObjectEvent event) {
        var whole = new ObjectReferenceBuilder(event.regarding()).withFieldPath(null).build();
        return new SourceAndObject(event.source(), whole);
    }

    private boolean admit(SourceAndObject subject, Instant now) {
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

    private boolean isOneOfMany(AggregationKey group, String message, Instant now) {
        var before = similar.get(group);
        boolean recent = before != null && !before.last.plus(ALIKE_WITHIN).isBefore(now);
        var messages = before != null && recent ? before.messages : new HashSet<String>();
        similar.put(group, new SimilarMessages(messages, now));
        if (messages.size() < ALIKE - 1) {
            messages.add(message);
        }
        return !messages.contains(message);
    }

    private static <V> Map<Object, V> bounded() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Object, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }
}
