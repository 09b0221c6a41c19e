package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.QosClass;

import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;

import org.jspecify.annotations.Nullable;

/** Makes the status of a Pod. */
public final class PodStatusGenerator {

    private PodStatusGenerator() {}

    public static PodStatus of(PodStatusInput input) {
        var view = input.view();
        var pod = view.pod();
        var start = PodAccessors.startTime(pod);
        if (start == null && PodAccessors.terminal(pod) && !view.observed().runsAnything()) {
            // It was refused, and has no containers to tell of.
            return pod.getStatus();
        }
        var statuses = new ContainerStatusGenerator(input);
        var inits = statuses.of(PodContainer.inits(pod));
        var mains = statuses.of(PodContainer.mains(pod));
        var phase = PodPhase.of(input, inits, mains);
        var status =
                new PodStatusBuilder()
                        .withPhase(phase)
                        .withConditions(new PodConditionGenerator(input, phase).of(inits, mains))
                        .withHostIP(input.hostIp())
                        .withHostIPs(new HostIP(input.hostIp()))
                        .withStartTime(StatusTimestamps.seconds(start == null ? view.now() : start))
                        .withInitContainerStatuses(inits)
                        .withContainerStatuses(mains)
                        .withEphemeralContainerStatuses(statuses.of(PodContainer.ephemerals(pod)))
                        .withQosClass(QosClass.of(pod).apiName())
                        .withObservedGeneration(pod.getMetadata().getGeneration());
        keepClaims(status, pod.getStatus());
        addIp(status, ip(input));
        addReason(status, input, phase);
        return status.build();
    }

    /** The names of a Pod's ResourceClaims are others' part of its status. */
    public static void keepClaims(PodStatusBuilder status, @Nullable PodStatus old) {
        if (old != null) {
            status.withResourceClaimStatuses(old.getResourceClaimStatuses())
                    .withExtendedResourceClaimStatus(old.getExtendedResourceClaimStatus())
                    .withNodeAllocatableResourceClaimStatuses(
                            old.getNodeAllocatableResourceClaimStatuses());
        }
    }

    /** Whether no container of the Pod will ever run again. */
    public static boolean isTerminal(PodStatus status) {
        return status.getPhase() != null && PodPhase.isTerminal(status.getPhase());
    }

    private static void addIp(PodStatusBuilder status, @Nullable String ip) {
        if (ip != null) {
            status.withPodIP(ip).withPodIPs(new PodIP(ip));
        }
    }

    /** The address stays in the status of a Pod that has ended. */
    private static @Nullable String ip(PodStatusInput input) {
        var pod = input.view().pod();
        if (PodAccessors.hostNetwork(pod)) {
            return input.hostIp();
        }
        var sandbox = input.view().observed().latestSandbox();
        if (sandbox != null && sandbox.ip() != null) {
            return sandbox.ip();
        }
        return pod.getStatus() == null ? null : pod.getStatus().getPodIP();
    }

    private static void addReason(PodStatusBuilder status, PodStatusInput input, String phase) {
        var old = input.view().pod().getStatus();
        if (input.view().lifetime() instanceof PodLifecycleState.DeadlineExceeded && PodPhase.isTerminal(phase)) {
            status.withReason("DeadlineExceeded")
                    .withMessage("Pod was active on the node longer than the specified deadline");
        } else if (input.view().lifetime() instanceof PodLifecycleState.Evicted(var why)
                && PodPhase.isTerminal(phase)) {
            status.withReason(why.reason()).withMessage(why.message());
        } else if (old != null && isTerminal(old)) {
            status.withReason(old.getReason()).withMessage(old.getMessage());
        }
    }

    /** Of a Pod that the node never starts, in the kubelet's words. */
    public static PodStatus refused(Pod pod, String reason, String why) {
        return new PodStatusBuilder()
                .withPhase(PodPhase.FAILED)
                .withReason(reason)
                .withMessage("Pod was rejected: " + why)
                .withQosClass(QosClass.of(pod).apiName())
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .build();
    }

    /** Whether a condition is the agent's own: it has gone if a new status lacks it. */
    public static boolean ownsCondition(String type) {
        return PodConditionGenerator.owns(type);
    }

    /** Whether writing this status would change anything. */
    public static boolean differs(@Nullable PodStatus old, PodStatus fresh) {
        return old == null || !old.equals(fresh);
    }
}
