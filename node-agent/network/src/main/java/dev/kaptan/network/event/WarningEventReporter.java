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
 * Emits warning Events for the problems that a controller finds in each full sync. A problem that
 * persists across syncs is reported only once. Not thread-safe.
 */
public final class WarningEventReporter {

    /**
     * How long {@link #addIfPersistent} waits before it reports a problem. A missing object is
     * often created moments later.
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
     * Ends a sync and forgets the problems that were not added during it.
     *
     * @return whether a problem is still within its {@link #GRACE_PERIOD}, so that the caller must
     *     sync again later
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
