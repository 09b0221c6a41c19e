package dev.kaptan.controller.autoscaling;

/**
 * A replica count after a limit or stabilization rule, with the reason and message for its
 * condition.
 *
 * @param applied whether the rule changed the count
 */
record LimitedReplicas(int replicas, boolean applied, String reason, String message) {

    static LimitedReplicas within(int replicas) {
        return new LimitedReplicas(
                replicas,
                false,
                "DesiredWithinRange",
                "the desired count is within the acceptable range");
    }

    static LimitedReplicas tooFew(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "TooFewReplicas",
                "the desired replica count is less than the minimum replica count");
    }

    static LimitedReplicas tooMany(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "TooManyReplicas",
                "the desired replica count is more than the maximum replica count");
    }

    static LimitedReplicas scaleUpLimit(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "ScaleUpLimit",
                "the desired replica count is increasing faster than the maximum scale rate");
    }

    static LimitedReplicas scaleDownLimit(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "ScaleDownLimit",
                "the desired replica count is decreasing faster than the maximum scale rate");
    }

    static LimitedReplicas ready(int replicas) {
        return new LimitedReplicas(
                replicas, false, "ReadyForNewScale", "recommended size matches current size");
    }

    static LimitedReplicas scaleUpStabilized(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "ScaleUpStabilized",
                "recent recommendations were lower than current one, applying the lowest recent"
                        + " recommendation");
    }

    static LimitedReplicas scaleDownStabilized(int replicas) {
        return new LimitedReplicas(
                replicas,
                true,
                "ScaleDownStabilized",
                "recent recommendations were higher than current one, applying the highest recent"
                        + " recommendation");
    }
}
