package dev.kaptan.controller.replicas;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.Condition;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.controller.pods.PodDeletionOrder;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.controller.pods.RejectedPodBackoff;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Plans the Pod creations and deletions that reach the desired replica count. Makes no API calls.
 */
final class ReplicaPlanner {
    /** The maximum number of Pods created or deleted in one sync (upstream's BurstReplicas). */
    static final int BURST = 500;

    private ReplicaPlanner() {}

    /**
     * Returns the next scaling step.
     *
     * @param owned the owner's Pods
     * @param related the Pods of the owner and its sibling ReplicaSets, used to keep a Deployment
     *     spread across nodes
     */
    static ReplicaScalingStep plan(
            ReplicaOwner owner, List<Pod> owned, List<Pod> related, Instant now) {
        if (owner.terminating()) {
            return new ReplicaScalingStep.NoAction();
        }
        var active = owned.stream().filter(PodStatusQueries::isActive).toList();
        int missing = owner.replicas() - active.size();
        if (missing == 0) {
            return new ReplicaScalingStep.NoAction();
        }
        if (missing > 0) {
            return RejectedPodBackoff.remaining(owned, now).isZero()
                    ? new ReplicaScalingStep.CreatePods(Math.min(missing, BURST))
                    : new ReplicaScalingStep.NoAction();
        }
        var ranking = PodDeletionOrder.comparator(related, now);
        return new ReplicaScalingStep.DeletePods(
                active.stream().sorted(ranking).limit(Math.min(-missing, BURST)).toList());
    }

    /**
     * Computes the owner's status.
     *
     * @param failure why the last step failed, or null
     */
    static ReplicaStatus status(
            ReplicaOwner owner, List<Pod> owned, @Nullable ReplicaFailure failure, Instant now) {
        var active = owned.stream().filter(PodStatusQueries::isActive).toList();
        var labels =
                new LabelSelectorBuilder()
                        .withMatchLabels(owner.template().getMetadata().getLabels())
                        .build();
        return new ReplicaStatus(
                active.size(),
                count(active, pod -> LabelSelectors.matches(labels, pod.getMetadata().getLabels())),
                count(active, PodStatusQueries::isReady),
                count(
                        active,
                        pod -> PodStatusQueries.isAvailable(pod, owner.minReadySeconds(), now)),
                count(
                        owned,
                        pod ->
                                !PodStatusQueries.isActive(pod)
                                        && !PodStatusQueries.isFinished(pod)),
                owner.generation(),
                conditions(owner.status().conditions(), failure, now));
    }

    private static int count(List<Pod> pods, java.util.function.Predicate<Pod> matching) {
        return (int) pods.stream().filter(matching).count();
    }

    private static List<Condition> conditions(
            List<Condition> before, @Nullable ReplicaFailure failure, Instant now) {
        if (failure != null) {
            // Keep the first failure's time and message; otherwise every retry would rewrite the
            // status.
            return Condition.find(before, ReplicaStatus.FAILURE) != null
                    ? before
                    : Condition.set(before, failure.condition(ApiTimestamps.seconds(now)));
        }
        return before.stream().filter(each -> !each.type().equals(ReplicaStatus.FAILURE)).toList();
    }

    /**
     * Returns the delay until the backoff for rejected Pods ends or a Pod becomes available.
     * Returns null if neither is pending.
     */
    static @Nullable Duration requeueAfter(ReplicaOwner owner, List<Pod> owned, Instant now) {
        var held = RejectedPodBackoff.remaining(owned, now);
        var available = untilAvailable(owner, owned, now);
        if (held.isZero()) {
            return available;
        }
        return available == null || held.compareTo(available) < 0 ? held : available;
    }

    /** Returns the time until the next ready Pod becomes available, or null if none is waiting. */
    static @Nullable Duration untilAvailable(ReplicaOwner owner, List<Pod> owned, Instant now) {
        return PodStatusQueries.untilAvailable(owned, owner.minReadySeconds(), now);
    }
}
