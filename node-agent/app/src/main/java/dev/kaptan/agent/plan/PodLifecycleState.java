package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/** Whether a Pod may still run. */
public sealed interface PodLifecycleState {

    /** It may; if {@code endsAt} is not {@link Instant#MAX} then no longer than that. */
    record Active(Instant endsAt) implements PodLifecycleState {}

    /** It was deleted and must end within the grace period; then its object goes too. */
    record Deleted(Duration grace) implements PodLifecycleState {}

    /** It is Succeeded or Failed already, and nothing of it may run again. */
    record Terminal(Duration grace) implements PodLifecycleState {}

    /** It outlived its {@code activeDeadlineSeconds}. */
    record DeadlineExceeded(Duration grace) implements PodLifecycleState {}

    /** The node had to get rid of it. */
    record Evicted(PodEviction why) implements PodLifecycleState {}

    static PodLifecycleState of(Pod pod, @Nullable PodEviction eviction, Instant now) {
        var grace = PodAccessors.grace(pod);
        if (PodAccessors.deleted(pod)) {
            return new Deleted(grace);
        }
        if (PodAccessors.terminal(pod)) {
            return new Terminal(grace);
        }
        if (eviction != null) {
            return new Evicted(eviction);
        }
        var endsAt = deadline(pod);
        return now.isBefore(endsAt) ? new Active(endsAt) : new DeadlineExceeded(grace);
    }

    private static Instant deadline(Pod pod) {
        var seconds = pod.getSpec().getActiveDeadlineSeconds();
        var start = PodAccessors.startTime(pod);
        return seconds == null || start == null ? Instant.MAX : start.plusSeconds(seconds);
    }
}
