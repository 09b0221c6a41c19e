package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/** Whether a Pod may still run and, if not, why. */
public sealed interface PodLifecycleState {

    /** The Pod may run until {@code endsAt}, which is {@link Instant#MAX} if it has no deadline. */
    record Active(Instant endsAt) implements PodLifecycleState {}

    /**
     * The Pod was deleted and must terminate within the grace period; its object is then removed.
     */
    record Deleted(Duration grace) implements PodLifecycleState {}

    /** The Pod is already Succeeded or Failed, and none of its containers may run again. */
    record Terminal(Duration grace) implements PodLifecycleState {}

    /** The Pod exceeded its {@code activeDeadlineSeconds}. */
    record DeadlineExceeded(Duration grace) implements PodLifecycleState {}

    /** The node evicted the Pod. */
    record Evicted(PodEviction why) implements PodLifecycleState {}

    static PodLifecycleState of(Pod pod, @Nullable PodEviction eviction, Instant now) {
        var grace = PodAccessors.gracePeriod(pod);
        if (PodAccessors.isDeleted(pod)) {
            return new Deleted(deletionGracePeriod(pod));
        }
        if (PodAccessors.isTerminal(pod)) {
            return new Terminal(grace);
        }
        if (eviction != null) {
            return new Evicted(eviction);
        }
        var endsAt = deadline(pod);
        return now.isBefore(endsAt) ? new Active(endsAt) : new DeadlineExceeded(grace);
    }

    /** As upstream, a deleted Pod has at least one second, so that its preStop hooks run. */
    static Duration deletionGracePeriod(Pod pod) {
        var grace = PodAccessors.gracePeriod(pod);
        return grace.isZero() ? Duration.ofSeconds(1) : grace;
    }

    /**
     * Returns the grace period of a Pod that no longer exists. Removing its manifest is the normal
     * way to stop a static Pod; any other was deleted by force.
     */
    static Duration gracePeriodAfterRemoval(Pod pod) {
        return PodAccessors.isStatic(pod) ? deletionGracePeriod(pod) : Duration.ofSeconds(1);
    }

    private static Instant deadline(Pod pod) {
        var seconds = pod.getSpec().getActiveDeadlineSeconds();
        var start = PodAccessors.startTime(pod);
        return seconds == null || start == null ? Instant.MAX : start.plusSeconds(seconds);
    }
}
