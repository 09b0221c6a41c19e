package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Map;

/**
 * A snapshot of all inputs for planning a Pod's actions.
 *
 * @param backOffs crash backoff by container name
 * @param failures containers whose last start attempt failed, by name
 * @param health probe results by container ID
 * @param resizing the progress of an in-place resize
 * @param eviction why the Pod is being evicted, or null
 */
public record PodSnapshot(
        Pod pod,
        ObservedPod observed,
        Map<String, RestartBackoff> backOffs,
        Map<String, ContainerStartFailure> failures,
        Map<String, ProbeResults> health,
        ResizeState resizing,
        @Nullable PodEviction eviction,
        Instant now) {

    public PodSnapshot {
        backOffs = Map.copyOf(backOffs);
        failures = Map.copyOf(failures);
        health = Map.copyOf(health);
    }

    /** Returns this snapshot at a later time, with the status and probe results of that time. */
    public PodSnapshot with(
            PodStatus status, Map<String, ProbeResults> probeResults, Instant later) {
        var reported =
                new Pod(
                        pod.getApiVersion(),
                        pod.getKind(),
                        pod.getMetadata(),
                        pod.getSpec(),
                        status);
        return new PodSnapshot(
                reported, observed, backOffs, failures, probeResults, resizing, eviction, later);
    }

    public PodLifecycleState lifetime() {
        return PodLifecycleState.of(pod, eviction, now);
    }

    /** Returns the current round: the number of RestartAllContainers restarts so far. */
    int round() {
        return RestartAllContainersTracker.current(this);
    }

    /**
     * Returns whether the container instance must be replaced because of a RestartAllContainers
     * action.
     */
    public boolean restartsWithAll(@Nullable Container latest) {
        return latest != null
                && lifetime() instanceof PodLifecycleState.Active
                && RestartAllContainersTracker.isFromEarlierRound(this, latest);
    }

    /** Returns whether a RestartAllContainers action is now stopping the Pod's containers. */
    public boolean restartsAll() {
        return lifetime() instanceof PodLifecycleState.Active
                && RestartAllContainersTracker.isRoundPending(this);
    }

    /**
     * Returns the newest instance of a container. Returns null if it is in another sandbox or
     * predates the latest RestartAllContainers restart.
     */
    @Nullable Container latest(String name, @Nullable String sandbox) {
        var latest = observed.latest(name, sandbox);
        return restartsWithAll(latest) ? null : latest;
    }

    public ProbeResults health(@Nullable Container container) {
        return container == null
                ? ProbeResults.UNPROBED
                : health.getOrDefault(container.id(), ProbeResults.UNPROBED);
    }
}
