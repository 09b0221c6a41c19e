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
final class Correlator {
    private static final int BURST = 25;
    private static final Duration REFILL = Duration.ofMinutes(5);
    private static final int ALIKE = 10;
    private static final Duration ALIKE_WITHIN = Duration.ofMinutes(10);
    private static final int REMEMBERED = 4096;

    private final Map<Object, Bucket> buckets = bounded();
    private final Map<Object, Similar> similar = bounded();
    private final Map<Object, Series> series = bounded();

    /** What to do with an event. */
    sealed interface Verdict {
        /** Create it; {@link #created} takes its name. */
        record Fresh(ObjectEvent event, Series series) implements Verdict {}

        /** Change the one that exists. */
        record Repeated(ObjectEvent event, String name, Series series) implements Verdict {}

        /** Drop it: its object has too many. */
        record TooMany() implements Verdict {}
    }

    /**
     * What one Event tells.
     *
     * @param key what its repetitions have in common
     * @param name of the Event; null before the server has it
     * @param count how often it happened
     * @param since when it happened first
     */
    record Series(Object key, @Nullable String name, int count, Instant since) {}

    private record Subject(String source, ObjectReference object) {}

    private record Group(Subject subject, EventType type, String reason) {}

    private record Bucket(double tokens, Instant at) {}

    private record Similar(Set<String> messages, Instant last) {}

    Verdict judge(ObjectEvent event, Instant now) {
        var group = new Group(subject(event), event.type(), event.reason());
        boolean combined = isOneOfMany(group, event.message(), now);
        var observed = observe(combined ? group : event, now);
        if (!admit(group.subject, now)) {
            return new Verdict.TooMany();
        }
        var told = combined ? event.combined() : event;
        return observed.name == null
                ? new Verdict.Fresh(told, observed)
                : new Verdict.Repeated(told, observed.name, observed);
    }

    /** Remembers the name that an event was created under. */
    void created(Series told, String name) {
        series.put(told.key, new Series(told.key, name, told.count, told.since));
    }

    private Series observe(Object key, Instant now) {
        var before = series.getOrDefault(key, new Series(key, null, 0, now));
        var next = new Series(key, before.name, before.count + 1, before.since);
        series.put(key, next);
        return next;
    }

    /** The containers of a Pod share its budget. */
    private static Subject subject(ObjectEvent event) {
        var whole = new ObjectReferenceBuilder(event.regarding()).withFieldPath(null).build();
        return new Subject(event.source(), whole);
    }

    private boolean admit(Subject subject, Instant now) {
        var bucket = refilled(buckets.get(subject), now);
        boolean admitted = bucket.tokens >= 1;
        buckets.put(subject, admitted ? new Bucket(bucket.tokens - 1, now) : bucket);
        return admitted;
    }

    private static Bucket refilled(@Nullable Bucket bucket, Instant now) {
        if (bucket == null) {
            return new Bucket(BURST, now);
        }
        double earned = (double) Duration.between(bucket.at, now).toMillis() / REFILL.toMillis();
        return new Bucket(Math.min(BURST, bucket.tokens + earned), now);
    }

    private boolean isOneOfMany(Group group, String message, Instant now) {
        var before = similar.get(group);
        boolean recent = before != null && !before.last.plus(ALIKE_WITHIN).isBefore(now);
        var messages = before != null && recent ? before.messages : new HashSet<String>();
        similar.put(group, new Similar(messages, now));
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
