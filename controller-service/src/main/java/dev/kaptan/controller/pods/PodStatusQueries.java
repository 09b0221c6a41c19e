package dev.kaptan.controller.pods;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Queries on a Pod's status that controllers share. */
public final class PodStatusQueries {
    private PodStatusQueries() {}

    /** Returns the phase, or {@code Pending} if the node agent has not reported one. */
    public static String phase(Pod pod) {
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return phase == null || phase.isEmpty() ? "Pending" : phase;
    }

    /** Returns whether the Pod has succeeded or failed. */
    public static boolean isFinished(Pod pod) {
        return phase(pod).equals("Succeeded") || phase(pod).equals("Failed");
    }

    /** Returns whether the Pod counts as a replica: neither finished nor terminating. */
    public static boolean isActive(Pod pod) {
        return !isFinished(pod) && !OwnerReferences.isTerminating(pod);
    }

    /** Returns whether the Pod's {@code Ready} condition is True. */
    public static boolean isReady(Pod pod) {
        var condition = condition(pod, "Ready");
        return condition != null && "True".equals(condition.getStatus());
    }

    /** Returns when the Pod became ready, or null. */
    public static @Nullable Instant readySince(Pod pod) {
        var condition = condition(pod, "Ready");
        return condition != null && "True".equals(condition.getStatus())
                ? ApiTimestamps.parse(condition.getLastTransitionTime())
                : null;
    }

    /** Returns when the Pod becomes available if it stays ready, or null if it is not ready. */
    public static @Nullable Instant availableAt(Pod pod, int minReadySeconds) {
        if (!isReady(pod)) {
            return null;
        }
        var since = readySince(pod);
        return since == null
                ? (minReadySeconds == 0 ? Instant.MIN : null)
                : since.plus(Duration.ofSeconds(minReadySeconds));
    }

    /** Returns whether the Pod has been ready for {@code minReadySeconds}. */
    public static boolean isAvailable(Pod pod, int minReadySeconds, Instant now) {
        if (minReadySeconds == 0) {
            return isReady(pod);
        }
        var at = availableAt(pod, minReadySeconds);
        return at != null && !at.isAfter(now);
    }

    /** Returns the time until the next ready Pod becomes available, or null if none is waiting. */
    public static @Nullable Duration untilAvailable(
            List<Pod> pods, int minReadySeconds, Instant now) {
        if (minReadySeconds == 0) {
            return null;
        }
        return pods.stream()
                .filter(PodStatusQueries::isActive)
                .map(pod -> availableAt(pod, minReadySeconds))
                .filter(Objects::nonNull)
                .filter(at -> at.isAfter(now))
                .min(Instant::compareTo)
                .map(at -> Duration.between(now, at))
                .orElse(null);
    }

    /** Returns the Pod's condition of the given type, or null. */
    public static @Nullable PodCondition condition(Pod pod, String type) {
        if (pod.getStatus() == null) {
            return null;
        }
        for (var condition : pod.getStatus().getConditions()) {
            if (condition.getType().equals(type)) {
                return condition;
            }
        }
        return null;
    }
}
