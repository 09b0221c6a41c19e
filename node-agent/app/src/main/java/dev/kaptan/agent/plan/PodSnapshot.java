package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Map;

/**
 * Everything that decides what happens to a Pod, at one moment.
 *
 * @param backOffs crash back-off by container name
 * @param failures containers that could not be started at the last try, by name
 * @param health probe results by container id
 * @param resizing how far a change of the Pod's size is
 * @param eviction why the Pod must leave the node; null if it may stay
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

    public PodLifecycleState lifetime() {
        return PodLifecycleState.of(pod, eviction, now);
    }

    /** The round in which containers begin now: 0 until all of them have begun anew. */
    int round() {
        return RestartAllRounds.current(this);
    }

    /** Whether a container ran in an earlier round, and begins anew together with all others. */
    public boolean beginsAnew(@Nullable Container latest) {
        return latest != null
                && lifetime() instanceof PodLifecycleState.Active
                && RestartAllRounds.isOver(this, latest);
    }

    /** Whether all containers end now, to begin anew. */
    public boolean restartsAll() {
        return lifetime() instanceof PodLifecycleState.Active && RestartAllRounds.isAhead(this);
    }

    /** The newest run of a container, or null if that was not in this sandbox and round. */
    @Nullable Container latest(String name, @Nullable String sandbox) {
        var latest = observed.latest(name, sandbox);
        return beginsAnew(latest) ? null : latest;
    }

    public ProbeResults health(@Nullable Container container) {
        return container == null
                ? ProbeResults.UNPROBED
                : health.getOrDefault(container.id(), ProbeResults.UNPROBED);
    }
}
