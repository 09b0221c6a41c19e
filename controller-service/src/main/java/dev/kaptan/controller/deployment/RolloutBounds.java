package dev.kaptan.controller.deployment;

import dev.kaptan.controller.pods.IntOrPercent;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;

import org.jspecify.annotations.Nullable;

/**
 * How many Pods a rollout may have above and below the desired replica count.
 *
 * @param surge maxSurge as a number of Pods
 * @param unavailable maxUnavailable as a number of Pods
 */
record RolloutBounds(int surge, int unavailable) {
    static final String ROLLING = "RollingUpdate";

    static RolloutBounds of(DeploymentSpec spec) {
        int replicas = replicas(spec);
        var strategy = spec.getStrategy();
        if (!isRolling(spec)) {
            return new RolloutBounds(0, 0);
        }
        var rolling = strategy == null ? null : strategy.getRollingUpdate();
        int surge = scaled(rolling == null ? null : rolling.getMaxSurge(), replicas, true);
        int unavailable =
                scaled(rolling == null ? null : rolling.getMaxUnavailable(), replicas, false);
        if (surge == 0 && unavailable == 0) {
            // Allow one unavailable Pod if both limits round to zero, which would block the
            // rollout.
            unavailable = 1;
        }
        return new RolloutBounds(surge, Math.min(unavailable, replicas));
    }

    static boolean isRolling(DeploymentSpec spec) {
        var strategy = spec.getStrategy();
        return strategy == null || strategy.getType() == null || strategy.getType().equals(ROLLING);
    }

    static int replicas(DeploymentSpec spec) {
        return spec.getReplicas() == null ? 1 : spec.getReplicas();
    }

    /**
     * Resolves a count or percentage (default 25%), rounding up for maxSurge and down for
     * maxUnavailable.
     */
    static int scaled(@Nullable IntOrString value, int of, boolean up) {
        return IntOrPercent.of(value == null ? new IntOrString("25%") : value, of, up);
    }
}
