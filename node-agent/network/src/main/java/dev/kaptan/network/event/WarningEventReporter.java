package dev.kaptan.network.event;

import io.fabric8.kubernetes.api.model.HasMetadata;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Emits warning Events for the problems that each full sync finds. A problem is reported once for
 * as long as it persists. Not thread-safe.
 */
public final class WarningEventReporter {

    /**
     * How long a problem must persist to be reported, since a referenced object is often created
     * shortly afterwards.
     */
    public static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

    /** Records a warning Event, like {@code EventRecorder::warning}. */
    @FunctionalInterface
    public interface WarningSink {
        void warn(HasMetadata object, String reason, String message);
    }

    private record Problem(String uid, String reason, String message) {}

    private final WarningSink sink;
    private final InstantSource clock;
    private Set<Problem> previous = Set.of();
    private Set<Problem> current = new HashSet<>();
    private Map<Problem, Instant> previousDeferred = Map.of();
    private Map<Problem, Instant> deferred = new HashMap<>();

    public WarningEventReporter(WarningSink sink, InstantSource clock) {
        this.sink = sink;
        this.clock = clock;
    }

    /** Adds a problem found in the current sync. */
    public void add(HasMetadata object, String reason, String message) {
        var problem = new Problem(object.getMetadata().getUid(), reason, message);
        if (current.add(problem) && !previous.contains(problem)) {
            sink.warn(object, reason, message);
        }
    }

    /** Adds a problem that is reported only if it persists for {@link #GRACE_PERIOD}. */
    public void addIfPersistent(HasMetadata object, String reason, String message) {
        var problem = new Problem(object.getMetadata().getUid(), reason, message);
        var now = clock.instant();
        var since = previousDeferred.getOrDefault(problem, now);
        deferred.put(problem, since);
        if (!now.isBefore(since.plus(GRACE_PERIOD))) {
            add(object, reason, message);
        }
    }

    /**
     * Ends a sync and discards the problems that it did not add.
     *
     * @return whether a deferred problem needs another sync after {@link #GRACE_PERIOD}
     */
    public boolean endSync() {
        boolean waits = !current.containsAll(deferred.keySet());
        previous = current;
        current = new HashSet<>();
        previousDeferred = deferred;
        deferred = new HashMap<>();
        return waits;
    }
}
