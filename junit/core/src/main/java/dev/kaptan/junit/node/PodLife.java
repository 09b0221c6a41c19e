package dev.kaptan.junit.node;

import dev.kaptan.client.meta.Times;
import dev.kaptan.client.simulation.PodOutcome;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * How a Pod without containers lives, as its {@link PodOutcome} says. Pure: reads the Pod, never
 * the API. A status that a test has written stays as it is.
 */
final class PodLife {
    private static final List<String> OVER = List.of("Succeeded", "Failed");

    private PodLife() {}

    /**
     * The next step.
     *
     * @throws IllegalArgumentException if the Pod asks for an outcome that there is not
     * @param address gives the Pod's own when it starts
     */
    static PodStep next(Pod pod, Supplier<String> address, Instant now) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return new PodStep.Remove();
        }
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        var outcome = PodOutcome.of(PodOutcome.wanted(pod));
        if (phase == null || phase.equals("Pending")) {
            return outcome == PodOutcome.NEVER_STARTS
                    ? new PodStep.Rest()
                    : report(pod, address.get(), outcome != PodOutcome.NEVER_READY, now);
        }
        boolean ends = outcome == PodOutcome.SUCCEEDS || outcome == PodOutcome.FAILS;
        return ends && !OVER.contains(phase) ? end(pod, outcome, now) : new PodStep.Rest();
    }

    /** Ends a Pod that cannot be simulated, with the reason in its status. */
    static PodStep refuse(Pod pod, String message) {
        boolean told = pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase());
        return told
                ? new PodStep.Rest()
                : new PodStep.Report(
                        new PodBuilder(pod)
                                .editOrNewStatus()
                                .withPhase("Failed")
                                .withReason("UnknownSimulation")
                                .withMessage(message)
                                .endStatus()
                                .build());
    }

    private static PodStep report(Pod pod, String address, boolean ready, Instant now) {
        var time = Times.seconds(now);
        var running =
                new ContainerStateBuilder()
                        .withNewRunning()
                        .withStartedAt(time)
                        .endRunning()
                        .build();
        var done = terminated(0, now);
        return new PodStep.Report(
                new PodBuilder(pod)
                        .editOrNewStatus()
                        .withPhase("Running")
                        .withHostIP("127.0.0.1")
                        .withPodIP(address)
                        .withPodIPs(List.of())
                        .addNewPodIP(address)
                        .withStartTime(time)
                        .withConditions(conditions(pod, ready, time))
                        .withInitContainerStatuses(
                                statuses(pod.getSpec().getInitContainers(), done, true))
                        .withContainerStatuses(
                                statuses(pod.getSpec().getContainers(), running, ready))
                        .endStatus()
                        .build());
    }

    private static PodStep end(Pod pod, PodOutcome outcome, Instant now) {
        int code = outcome == PodOutcome.SUCCEEDS ? 0 : 1;
        return new PodStep.Report(
                new PodBuilder(pod)
                        .editStatus()
                        .withPhase(code == 0 ? "Succeeded" : "Failed")
                        .withConditions(conditions(pod, false, Times.seconds(now)))
                        .withContainerStatuses(
                                statuses(
                                        pod.getSpec().getContainers(),
                                        terminated(code, now),
                                        false))
                        .endStatus()
                        .build());
    }

    private static ContainerState terminated(int code, Instant now) {
        return new ContainerStateBuilder()
                .withNewTerminated()
                .withExitCode(code)
                .withReason(code == 0 ? "Completed" : "Error")
                .withStartedAt(Times.seconds(now))
                .withFinishedAt(Times.seconds(now))
                .endTerminated()
                .build();
    }

    /** Those of the scheduler and of readiness gates stay. */
    private static List<PodCondition> conditions(Pod pod, boolean ready, String now) {
        var wanted =
                Map.of("Initialized", true, "ContainersReady", ready, "Ready", ready && gates(pod));
        var conditions = new ArrayList<PodCondition>();
        if (pod.getStatus() != null) {
            conditions.addAll(pod.getStatus().getConditions());
            conditions.removeIf(each -> wanted.containsKey(each.getType()));
        }
        for (var type : List.of("Initialized", "ContainersReady", "Ready")) {
            conditions.add(
                    new PodConditionBuilder()
                            .withType(type)
                            .withStatus(Boolean.TRUE.equals(wanted.get(type)) ? "True" : "False")
                            .withLastTransitionTime(now)
                            .build());
        }
        return conditions;
    }

    private static boolean gates(Pod pod) {
        return pod.getSpec().getReadinessGates().stream()
                .allMatch(gate ->
                        pod.getStatus() != null
                                && pod.getStatus().getConditions().stream()
                                        .anyMatch(each ->
                                                each.getType().equals(gate.getConditionType())
                                                        && "True".equals(each.getStatus())));
    }

    private static List<ContainerStatus> statuses(
            List<Container> containers, ContainerState state, boolean ready) {
        return containers.stream()
                .map(container ->
                        new ContainerStatusBuilder()
                                .withName(container.getName())
                                .withImage(container.getImage())
                                .withImageID("simulated://" + container.getImage())
                                .withContainerID("simulated://" + container.getName())
                                .withReady(ready)
                                .withStarted(state.getRunning() != null)
                                .withRestartCount(0)
                                .withState(state)
                                .build())
                .toList();
    }
}
