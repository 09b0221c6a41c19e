package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.client.meta.PodIps;
import dev.kaptan.client.resource.PodQos;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.HostIP;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** Generates the status of a Pod. */
public final class PodStatusGenerator {

    public static final String DEADLINE_MESSAGE =
            "Pod was active on the node longer than the specified deadline";

    private PodStatusGenerator() {}

    public static PodStatus of(PodStatusInput input) {
        var view = input.view();
        var pod = view.pod();
        var start = PodAccessors.startTime(pod);
        if (PodAccessors.isTerminal(pod)
                && pod.getStatus().getContainerStatuses().isEmpty()
                && !view.observed().runsAnything()) {
            // The Pod was rejected and has no containers to report.
            return pod.getStatus();
        }
        var statuses = new ContainerStatusGenerator(input);
        var inits = statuses.of(PodContainer.initContainers(pod));
        var mains = statuses.of(PodContainer.mainContainers(pod));
        var phase = PodPhaseCalculator.of(input, inits, mains);
        var status =
                new PodStatusBuilder()
                        .withPhase(phase)
                        .withConditions(
                                new PodConditionGenerator(
                                                input,
                                                PodPhaseCalculator.forConditions(
                                                        input, inits, mains, phase))
                                        .of(inits, mains))
                        .withHostIP(input.hostIps().getFirst())
                        .withHostIPs(input.hostIps().stream().map(HostIP::new).toList())
                        .withStartTime(
                                StatusTimestampFormatter.seconds(
                                        start == null ? view.now() : start))
                        .withInitContainerStatuses(inits)
                        .withContainerStatuses(byName(mains))
                        .withEphemeralContainerStatuses(
                                byName(statuses.of(PodContainer.ephemeralContainers(pod))))
                        .withQosClass(qosClass(pod))
                        .withObservedGeneration(pod.getMetadata().getGeneration());
        keepClaims(status, pod.getStatus());
        addIps(status, ips(input));
        var enforced = view.resizing().podResources();
        if (enforced != null) {
            status.withResources(enforced.requirements())
                    .withAllocatedResources(PodResources.of(pod).allocated());
        }
        addReason(status, input, phase);
        return status.build();
    }

    /** The kubelet sorts these statuses, so their indexes are not those of the spec. */
    private static List<ContainerStatus> byName(List<ContainerStatus> statuses) {
        return statuses.stream().sorted(Comparator.comparing(ContainerStatus::getName)).toList();
    }

    /** Preserves the ResourceClaim statuses, which other components own. */
    public static void keepClaims(PodStatusBuilder status, @Nullable PodStatus old) {
        if (old != null) {
            status.withResourceClaimStatuses(old.getResourceClaimStatuses())
                    .withExtendedResourceClaimStatus(old.getExtendedResourceClaimStatus())
                    .withNodeAllocatableResourceClaimStatuses(
                            old.getNodeAllocatableResourceClaimStatuses());
        }
    }

    /** Returns whether no container of the Pod will ever run again. */
    public static boolean isTerminal(PodStatus status) {
        return status.getPhase() != null && PodPhaseCalculator.isTerminal(status.getPhase());
    }

    private static void addIps(PodStatusBuilder status, List<String> ips) {
        if (!ips.isEmpty()) {
            status.withPodIP(ips.getFirst()).withPodIPs(ips.stream().map(PodIP::new).toList());
        }
    }

    /** Returns the Pod IPs. A terminated Pod keeps those that were last reported. */
    private static List<String> ips(PodStatusInput input) {
        var pod = input.view().pod();
        if (PodAccessors.usesHostNetwork(pod)) {
            return input.hostIps();
        }
        var sandbox = input.view().observed().latestSandbox();
        return sandbox != null && sandbox.ip() != null ? sandbox.ips() : PodIps.of(pod);
    }

    private static void addReason(PodStatusBuilder status, PodStatusInput input, String phase) {
        var old = input.view().pod().getStatus();
        if (input.view().lifetime() instanceof PodLifecycleState.DeadlineExceeded
                && PodPhaseCalculator.isTerminal(phase)) {
            status.withReason("DeadlineExceeded").withMessage(DEADLINE_MESSAGE);
        } else if (input.view().lifetime() instanceof PodLifecycleState.Evicted(var why)
                && PodPhaseCalculator.isTerminal(phase)) {
            status.withReason(why.reason()).withMessage(why.message());
        } else if (old != null && isTerminal(old)) {
            status.withReason(old.getReason()).withMessage(old.getMessage());
        }
    }

    /** Returns the kubelet's status for a Pod that failed admission. */
    public static PodStatus rejected(Pod pod, String reason, String why, Instant now) {
        return new PodStatusBuilder()
                .withPhase(PodPhaseCalculator.FAILED)
                .withReason(reason)
                .withMessage("Pod was rejected: " + why)
                .withStartTime(StatusTimestampFormatter.seconds(now))
                .withQosClass(qosClass(pod))
                .withObservedGeneration(pod.getMetadata().getGeneration())
                .build();
    }

    /**
     * Returns whether the agent owns a condition type. Such a condition is removed when a new
     * status omits it.
     */
    public static boolean ownsCondition(String type) {
        return PodConditionGenerator.owns(type);
    }

    /**
     * Returns whether this is the DisruptionTarget that the agent sets; other components set that
     * type too.
     */
    public static boolean isEviction(PodCondition condition) {
        return PodConditionGenerator.BY_KUBELET.equals(condition.getReason());
    }

    /** Returns whether the new status differs from the old one. */
    public static boolean differs(@Nullable PodStatus old, PodStatus fresh) {
        return old == null || !old.equals(fresh);
    }

    /** The field is immutable, and a client may have set it when it created the Pod. */
    private static String qosClass(Pod pod) {
        var stored = pod.getStatus() == null ? null : pod.getStatus().getQosClass();
        return stored == null || stored.isEmpty() ? PodQos.of(pod).apiName() : stored;
    }
}
