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
public record PodView(
        Pod pod,
        ObservedPod observed,
        Map<String, BackOff> backOffs,
        Map<String, StartFailure> failures,
        Map<String, Health> health,
        Resizing resizing,
        @Nullable Eviction eviction,
        Instant now) {

    public PodView {
        backOffs = Map.copyOf(backOffs);
        failures = Map.copyOf(failures);
        health = Map.copyOf(health);
    }

    public PodLifetime lifetime() {
        return PodLifetime.of(pod, eviction, now);
    }

    /** The round in which containers begin now: 0 until all of them have begun anew. */
    int round() {
        return Rounds.current(this);
    }

    /** Whether a container ran in an earlier round, and begins anew together with all others. */
    public boolean beginsAnew(@Nullable Container latest) {
        return latest != null
                && lifetime() instanceof PodLifetime.Runs
                && Rounds.isOver(this, latest);
    }

    /** Whether all containers end now, to begin anew. */
    public boolean restartsAll() {
        return lifetime() instanceof PodLifetime.Runs && Rounds.isAhead(this);
    }

    /** The newest run of a container, or null if that was not in this sandbox and round. */
    @Nullable Container latest(String name, @Nullable String sandbox) {
        var latest = observed.latest(name, sandbox);
        return beginsAnew(latest) ? null : latest;
    }

    public Health health(@Nullable Container container) {
        return container == null
                ? Health.UNPROBED
                : health.getOrDefault(container.id(), Health.UNPROBED);
    }
}
