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
 * Tells users what is wrong with their objects, in rounds that each look at everything. A problem
 * is told once while it lasts. Not thread-safe.
 */
public final class WarningEvents {

    /** An object is often made a moment after another one that names it. */
    public static final Duration PATIENCE = Duration.ofSeconds(3);

    /** Writes a warning, as {@code EventRecorder::warning} does. */
    @FunctionalInterface
    public interface WarningSink {
        void warn(HasMetadata object, String reason, String message);
    }

    private record Problem(String uid, String reason, String message) {}

    private final WarningSink teller;
    private final InstantSource clock;
    private Set<Problem> known = Set.of();
    private Set<Problem> current = new HashSet<>();
    private Map<Problem, Instant> doubted = Map.of();
    private Map<Problem, Instant> doubts = new HashMap<>();

    public WarningEvents(WarningSink teller, InstantSource clock) {
        this.teller = teller;
        this.clock = clock;
    }

    /** What is wrong in this round. */
    public void add(HasMetadata object, String reason, String message) {
        var problem = new Problem(object.getMetadata().getUid(), reason, message);
        if (current.add(problem) && !known.contains(problem)) {
            teller.warn(object, reason, message);
        }
    }

    /** The same, but told only if rounds find it for as long as {@link #PATIENCE}. */
    public void doubt(HasMetadata object, String reason, String message) {
        var problem = new Problem(object.getMetadata().getUid(), reason, message);
        var now = clock.instant();
        var since = doubted.getOrDefault(problem, now);
        doubts.put(problem, since);
        if (!now.isBefore(since.plus(PATIENCE))) {
            add(object, reason, message);
        }
    }

    /**
     * Ends a round; what was not said in it is forgotten.
     *
     * @return whether a doubt waits, so that another round is due after {@link #PATIENCE}
     */
    public boolean end() {
        boolean waits = !current.containsAll(doubts.keySet());
        known = current;
        current = new HashSet<>();
        doubted = doubts;
        doubts = new HashMap<>();
        return waits;
    }
}
