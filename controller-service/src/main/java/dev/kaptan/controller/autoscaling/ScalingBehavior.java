package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * How fast an autoscaler may change the size, and how long it waits for the usage to settle. Pure.
 */
sealed interface ScalingBehavior {

    /** How long the highest recommendation holds where nothing else is asked for. */
    Duration DOWN_WINDOW = Duration.ofMinutes(5);

    /**
     * The sizes that an autoscaler may choose.
     *
     * @param current the size now
     */
    record ReplicaBounds(int current, int least, int most) {}

    /** Holds a recommendation back until newer ones agree with it. */
    LimitedReplicas stabilize(int wanted, int current, ScalingHistory history, Instant now);

    /** Keeps a size within the range, and near the present one. */
    LimitedReplicas restrict(int wanted, ReplicaBounds range, ScalingHistory history, Instant now);

    /** Of an autoscaler without {@code behavior}, which differs from an empty one. */
    record LegacyBehavior() implements ScalingBehavior {
        private static final int SMALL = 4;

        @Override
        public LimitedReplicas stabilize(int wanted, int current, ScalingHistory history, Instant now) {
            // Unlike with a behavior, a recommendation exactly as old as the window still counts.
            var begin = now.minus(DOWN_WINDOW).minusNanos(1);
            int highest =
                    Stream.concat(Stream.of(wanted), history.recommendedAfter(begin))
                            .max(Integer::compare)
                            .orElse(wanted);
            return highest == wanted ? LimitedReplicas.ready(wanted) : LimitedReplicas.heldUp(highest);
        }

        @Override
        public LimitedReplicas restrict(int wanted, ReplicaBounds range, ScalingHistory history, Instant now) {
            int fastest = Math.max(2 * range.current(), SMALL);
            if (wanted < range.least()) {
                return LimitedReplicas.tooFew(range.least());
            }
            if (wanted <= Math.min(fastest, range.most())) {
                return LimitedReplicas.within(wanted);
            }
            return range.most() > fastest ? LimitedReplicas.upTooFast(fastest) : LimitedReplicas.tooMany(range.most());
        }
    }

    /** By the rules of {@code behavior}. */
    record ConfiguredBehavior(ScalingRules up, ScalingRules down) implements ScalingBehavior {

        @Override
        public LimitedReplicas stabilize(int wanted, int current, ScalingHistory history, Instant now) {
            int lowest =
                    Stream.concat(
                                    Stream.of(wanted),
                                    history.recommendedAfter(now.minus(up.window())))
                            .min(Integer::compare)
                            .orElse(wanted);
            int highest =
                    Stream.concat(
                                    Stream.of(wanted),
                                    history.recommendedAfter(now.minus(down.window())))
                            .max(Integer::compare)
                            .orElse(wanted);
            int stable = Math.min(Math.max(current, lowest), highest);
            if (stable == wanted) {
                return LimitedReplicas.ready(wanted);
            }
            return wanted >= current ? LimitedReplicas.heldDown(stable) : LimitedReplicas.heldUp(stable);
        }

        @Override
        public LimitedReplicas restrict(int wanted, ReplicaBounds range, ScalingHistory history, Instant now) {
            if (wanted > range.current()) {
                int fastest = Math.max(up.highest(range.current(), history, now), range.current());
                if (wanted <= Math.min(fastest, range.most())) {
                    return LimitedReplicas.within(wanted);
                }
                return range.most() > fastest
                        ? LimitedReplicas.upTooFast(fastest)
                        : LimitedReplicas.tooMany(range.most());
            }
            int fastest = Math.min(down.lowest(range.current(), history, now), range.current());
            if (wanted == range.current() || wanted >= Math.max(fastest, range.least())) {
                return LimitedReplicas.within(wanted);
            }
            return range.least() < fastest
                    ? LimitedReplicas.downTooFast(fastest)
                    : LimitedReplicas.tooFew(range.least());
        }
    }
}
