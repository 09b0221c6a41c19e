package dev.kaptan.rehearsal;

import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.observation.process.Sandbox;

import java.time.Duration;
import java.util.List;

/**
 * Two versions of an operator that runs outside the cluster.
 *
 * @param oldCommand a shell command, which gets {@code KUBECONFIG} and must stay in the foreground
 * @param samples the resources that the old operator reconciles first
 * @param quietPeriod how long an operator must be silent to count as finished
 */
public record OperatorUpgrade(
        String oldCommand, String newCommand, List<Manifest> samples, Duration quietPeriod) {

    /**
     * @throws UserException if a command names the user's own kubeconfig
     */
    public OperatorUpgrade {
        Sandbox.requireNoOwnKubeconfig(List.of(oldCommand, newCommand));
        if (!quietPeriod.isPositive()) {
            throw new UserException("the quiet period must be positive");
        }
    }
}
