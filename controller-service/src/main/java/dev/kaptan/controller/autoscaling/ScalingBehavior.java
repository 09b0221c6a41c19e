package dev.kaptan.controller.autoscaling;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** The rate limits and stabilization windows of an autoscaler. Has no side effects. */
sealed interface ScalingBehavior {

    /**
     * The default downscale stabilization window, during which the highest recommendation applies.
     */
    Duration DEFAULT_DOWNSCALE_WINDOW = Duration.ofMinutes(5);

    /**
     * The replica counts that an autoscaler may choose.
     *
     * @param current the current replica count
     */
    record ReplicaBounds(int current, int min, int max) {}

    /** Applies the stabilization window to a recommendation. */
    LimitedReplicas stabilize(int desired, int current, ScalingHistory history, Instant now);

    /** Applies the replica bounds and the rate limits. */
    LimitedReplicas limit(
            int desired, ReplicaBounds replicaBounds, ScalingHistory history, Instant now);

    /**
     * Upstream's rules for an autoscaler whose {@code spec.behavior} is unset. They differ from the
     * defaults of an empty {@code behavior}.
     */
    record LegacyBehavior() implements ScalingBehavior {
        private static final int SCALE_UP_LIMIT_MINIMUM = 4;

        @Override
        public LimitedReplicas stabilize(
                int desired, int current, ScalingHistory history, Instant now) {
            // Unlike ConfiguredBehavior, include a recommendation that is exactly as old as the
            // window.
            var begin = now.minus(DEFAULT_DOWNSCALE_WINDOW).minusNanos(1);
            int highest =
                    Stream.concat(Stream.of(desired), history.recommendedAfter(begin))
                            .max(Integer::compare)
                            .orElse(desired);
            return highest == desired
                    ? LimitedReplicas.ready(desired)
                    : LimitedReplicas.scaleDownStabilized(highest);
        }

        @Override
        public LimitedReplicas limit(
                int desired, ReplicaBounds replicaBounds, ScalingHistory history, Instant now) {
            int fastest = Math.max(2 * replicaBounds.current(), SCALE_UP_LIMIT_MINIMUM);
            if (desired < replicaBounds.min()) {
                return LimitedReplicas.tooFew(replicaBounds.min());
            }
            if (desired <= Math.min(fastest, replicaBounds.max())) {
                return LimitedReplicas.within(desired);
            }
            return replicaBounds.max() > fastest
                    ? LimitedReplicas.scaleUpLimit(fastest)
                    : LimitedReplicas.tooMany(replicaBounds.max());
        }
    }

    /** The rules configured in an autoscaler's {@code spec.behavior}. */
    record ConfiguredBehavior(ScalingRules up, ScalingRules down) implements ScalingBehavior {

        @Override
        public LimitedReplicas stabilize(
                int desired, int current, ScalingHistory history, Instant now) {
            int lowest =
                    Stream.concat(
                                    Stream.of(desired),
                                    history.recommendedAfter(now.minus(up.window())))
                            .min(Integer::compare)
                            .orElse(desired);
            int highest =
                    Stream.concat(
                                    Stream.of(desired),
                                    history.recommendedAfter(now.minus(down.window())))
                            .max(Integer::compare)
                            .orElse(desired);
            int stable = Math.min(Math.max(current, lowest), highest);
            if (stable == desired) {
                return LimitedReplicas.ready(desired);
            }
            return desired >= current
                    ? LimitedReplicas.scaleUpStabilized(stable)
                    : LimitedReplicas.scaleDownStabilized(stable);
        }

        @Override
        public LimitedReplicas limit(
                int desired, ReplicaBounds replicaBounds, ScalingHistory history, Instant now) {
            if (desired > replicaBounds.current()) {
                int fastest =
                        Math.max(
                                up.highest(replicaBounds.current(), history, now),
                                replicaBounds.current());
                if (desired <= Math.min(fastest, replicaBounds.max())) {
                    return LimitedReplicas.within(desired);
                }
                return replicaBounds.max() > fastest
                        ? LimitedReplicas.scaleUpLimit(fastest)
                        : LimitedReplicas.tooMany(replicaBounds.max());
            }
            int fastest =
                    Math.min(
                            down.lowest(replicaBounds.current(), history, now),
                            replicaBounds.current());
            if (desired == replicaBounds.current()
                    || desired >= Math.max(fastest, replicaBounds.min())) {
                return LimitedReplicas.within(desired);
            }
            return replicaBounds.min() < fastest
                    ? LimitedReplicas.scaleDownLimit(fastest)
                    : LimitedReplicas.tooFew(replicaBounds.min());
        }
    }
}
