package dev.kaptan.controller.replicas;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.Condition;
import dev.kaptan.client.meta.LabelSelectors;
import dev.kaptan.controller.pods.PodDeletionOrder;
import dev.kaptan.controller.pods.PodState;
import dev.kaptan.controller.pods.RejectedPodBackoff;

import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Brings the Pods of an owner to the desired count. Pure: reads the snapshot, never the API. */
final class ReplicaPlanner {
    /** Upstream's BurstReplicas: a wrong template must not flood the server at once. */
    static final int BURST = 500;

    private ReplicaPlanner() {}

    /**
     * The next step.
     *
     * @param owned the owner's Pods
     * @param related the Pods of its sibling owners too: those of one Deployment spread together
     */
    static ReplicaStep plan(ReplicaOwner owner, List<Pod> owned, List<Pod> related, Instant now) {
        if (owner.terminating()) {
            return new ReplicaStep.NoAction();
        }
        var active = owned.stream().filter(PodState::active).toList();
        int missing = owner.replicas() - active.size();
        if (missing == 0) {
            return new ReplicaStep.NoAction();
        }
        if (missing > 0) {
            return RejectedPodBackoff.wait(owned, now).isZero()
                    ? new ReplicaStep.CreatePods(Math.min(missing, BURST))
                    : new ReplicaStep.NoAction();
        }
        var ranking = PodDeletionOrder.among(related, now);
        return new ReplicaStep.DeletePods(
                active.stream().sorted(ranking).limit(Math.min(-missing, BURST)).toList());
    }

    /**
     * The status of the owner.
     *
     * @param failure why the last step failed, or null
     */
    static ReplicaStatus status(
            ReplicaOwner owner, List<Pod> owned, @Nullable ReplicaFailure failure, Instant now) {
        var active = owned.stream().filter(PodState::active).toList();
        var labels =
                new LabelSelectorBuilder()
                        .withMatchLabels(owner.template().getMetadata().getLabels())
                        .build();
        return new ReplicaStatus(
                active.size(),
                count(active, pod -> LabelSelectors.matches(labels, pod.getMetadata().getLabels())),
                count(active, PodState::ready),
                count(active, pod -> PodState.available(pod, owner.minReadySeconds(), now)),
                count(owned, pod -> !PodState.active(pod) && !PodState.finished(pod)),
                owner.generation(),
                conditions(owner.status().conditions(), failure, now));
    }

    private static int count(List<Pod> pods, java.util.function.Predicate<Pod> matching) {
        return (int) pods.stream().filter(matching).count();
    }

    private static List<Condition> conditions(
            List<Condition> before, @Nullable ReplicaFailure failure, Instant now) {
        if (failure != null) {
            // The first failure's time and text stay, or every retry would write the status anew.
            return Condition.find(before, ReplicaStatus.FAILURE) != null
                    ? before
                    : Condition.set(before, failure.condition(ApiTimestamps.seconds(now)));
        }
        return before.stream().filter(each -> !each.type().equals(ReplicaStatus.FAILURE)).toList();
    }

    /** When the passing of time alone changes the plan or the status, or null. */
    static @Nullable Duration lookAgain(ReplicaOwner owner, List<Pod> owned, Instant now) {
        var held = RejectedPodBackoff.wait(owned, now);
        var available = untilAvailable(owner, owned, now);
        if (held.isZero()) {
            return available;
        }
        return available == null || held.compareTo(available) < 0 ? held : available;
    }

    /** How long until the next ready Pod becomes available, or null when none is waiting. */
    static @Nullable Duration untilAvailable(ReplicaOwner owner, List<Pod> owned, Instant now) {
        return PodState.untilAvailable(owned, owner.minReadySeconds(), now);
    }
}
