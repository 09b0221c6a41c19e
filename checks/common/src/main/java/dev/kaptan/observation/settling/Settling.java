package dev.kaptan.observation.settling;

import dev.kaptan.helpers.time.Durations;
import dev.kaptan.observation.settling.Sample.Signal;
import dev.kaptan.observation.timeline.TimelineEntry;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A cluster on its way from an action of the user to the next stable state, as a fold over samples.
 * Immutable.
 */
public final class Settling {
    /** The wait ends after this many timeouts, even if there is still progress. */
    private static final int MAX_TIMEOUTS = 12;

    /** A client that backs off doubles its pauses, and is a little late. In percent. */
    private static final int NEXT_PAUSE = 220;

    /** What the samples so far amount to. */
    public enum Status {
        WAITING,
        /** The state is stable, and the expected one if there is any. */
        SETTLED,
        /** The state has stopped changing, and the timeout has passed without progress. */
        STALLED,
        /** The state still changes at the timeout. */
        RESTLESS
    }

    /**
     * @param quietPeriod for which nothing at all may happen
     * @param stablePeriod for which only the state must stay the same. A client that polls, or
     *     rewrites a timestamp, delays the end but does not prevent it.
     * @param timeout the longest wait for a write that does not repeat an earlier one, unless the
     *     pauses so far call for more
     */
    public record Limits(Duration quietPeriod, Duration stablePeriod, Duration timeout) {}

    /**
     * The last times at which anything happened, the state changed, and there was progress; and the
     * longest time without progress.
     */
    private record Times(Instant active, Instant changed, Instant progress, Duration pause) {}

    private final Limits limits;
    private final Instant start;
    private final Times last;
    private final Set<String> writes;
    private final Sample latest;

    private Settling(Limits limits, Instant start, Times last, Set<String> writes, Sample latest) {
        this.limits = limits;
        this.start = start;
        this.last = last;
        this.writes = writes;
        this.latest = latest;
    }

    /** Begins to wait, right after the action. */
    public static Settling since(Instant start, Limits limits) {
        return new Settling(
                limits,
                start,
                new Times(start, start, start, Duration.ZERO),
                Set.of(),
                new Sample(start, List.of(), Set.of(Signal.SUSPENDED)));
    }

    public Settling after(Sample sample) {
        var seen = writes;
        if (!sample.entries().isEmpty()) {
            seen = new HashSet<>(writes);
            sample.entries().stream()
                    .filter(TimelineEntry.Write.class::isInstance)
                    .map(TimelineEntry::summary)
                    .forEach(seen::add);
        }
        boolean suspended = sample.has(Signal.SUSPENDED);
        boolean active =
                suspended || sample.has(Signal.CLIENT_REQUESTS) || !sample.entries().isEmpty();
        var now = sample.time();
        var activeAt = active ? now : last.active;
        boolean progress = suspended || seen.size() > writes.size();
        // A client that computes in silence may be short of CPU, so that time does not count. It is
        // no progress, or renewing a Lease would restart the timeout.
        var uncounted =
                sample.has(Signal.CLIENT_COMPUTES)
                                && !now.isBefore(activeAt.plus(limits.quietPeriod))
                        ? Duration.between(latest.time(), now)
                        : Duration.ZERO;
        var times =
                new Times(
                        activeAt,
                        suspended || sample.has(Signal.STATE_CHANGED) ? now : last.changed,
                        progress ? now : last.progress.plus(uncounted),
                        progress
                                ? Durations.max(last.pause, Duration.between(last.progress, now))
                                : last.pause);
        return new Settling(limits, start, times, seen, sample);
    }

    public Status status() {
        var longest = limits.timeout.multipliedBy(MAX_TIMEOUTS);
        var backoff =
                Collections.min(
                        List.of(last.pause.multipliedBy(NEXT_PAUSE).dividedBy(100), longest));
        var timeout = Durations.max(limits.timeout, backoff);
        // A quiet period of a whole timeout is meant to outlast every pause.
        var quietPeriod =
                limits.quietPeriod.compareTo(limits.timeout) < 0
                        ? limits.quietPeriod
                        : Durations.max(limits.quietPeriod, backoff);
        var stablePeriod = Durations.max(quietPeriod, limits.stablePeriod);
        boolean met = !latest.has(Signal.GOAL_UNMET);
        if (met
                && !latest.has(Signal.COMPONENTS_BUSY)
                && (isSilent(quietPeriod) || isStable(stablePeriod))) {
            return Status.SETTLED;
        }
        if (!hasPassed(timeout.plus(met ? stablePeriod : Duration.ZERO), last.progress)
                && !hasPassed(
                        longest.plus(timeout.minus(limits.timeout)).plus(stablePeriod), start)) {
            return Status.WAITING;
        }
        return hasPassed(
                        Collections.min(List.of(limits.stablePeriod, limits.timeout.dividedBy(2))),
                        last.changed)
                ? Status.STALLED
                : Status.RESTLESS;
    }

    private boolean isSilent(Duration period) {
        return hasPassed(period, last.active)
                && !latest.has(Signal.CLIENT_COMPUTES)
                && !latest.has(Signal.SUSPENDED);
    }

    /** Without a goal, only a client that is not at work vouches for the state. */
    private boolean isStable(Duration period) {
        return hasPassed(period, last.changed)
                && (latest.has(Signal.GOAL_MET)
                        || !(latest.has(Signal.CLIENT_COMPUTES)
                                || latest.has(Signal.CLIENT_REQUESTS)));
    }

    private boolean hasPassed(Duration period, Instant since) {
        return !latest.time().isBefore(since.plus(period));
    }
}
