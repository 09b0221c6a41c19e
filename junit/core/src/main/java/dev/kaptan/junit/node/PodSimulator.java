package dev.kaptan.junit.node;

import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.simulation.SimulatedPodOutcome;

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
 * Computes the lifecycle of a simulated Pod from its {@link SimulatedPodOutcome}, without API
 * calls. A status that a test has written is left unchanged.
 */
final class PodSimulator {
    private static final List<String> TERMINAL_PHASES = List.of("Succeeded", "Failed");

    private PodSimulator() {}

    /**
     * Returns the next action for a Pod.
     *
     * @param address supplies the Pod's IP when it starts
     * @throws IllegalArgumentException if the Pod requests an unknown outcome
     */
    static SimulatedPodAction next(Pod pod, Supplier<String> address, Instant now) {
        if (pod.getMetadata().getDeletionTimestamp() != null) {
            return new SimulatedPodAction.DeletePod();
        }
        var phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        var outcome = SimulatedPodOutcome.of(SimulatedPodOutcome.requestedBy(pod));
        if (phase == null || phase.equals("Pending")) {
            return outcome == SimulatedPodOutcome.NEVER_STARTS
                    ? new SimulatedPodAction.NoAction()
                    : report(pod, address.get(), outcome != SimulatedPodOutcome.NEVER_READY, now);
        }
        boolean ends =
                outcome == SimulatedPodOutcome.SUCCEEDS || outcome == SimulatedPodOutcome.FAILS;
        return ends && !TERMINAL_PHASES.contains(phase)
                ? end(pod, outcome, now)
                : new SimulatedPodAction.NoAction();
    }

    /** Fails a Pod that cannot be simulated, with the reason in its status. */
    static SimulatedPodAction fail(Pod pod, String message) {
        boolean alreadyFailed =
                pod.getStatus() != null && "Failed".equals(pod.getStatus().getPhase());
        return alreadyFailed
                ? new SimulatedPodAction.NoAction()
                : new SimulatedPodAction.UpdateStatus(
                        new PodBuilder(pod)
                                .editOrNewStatus()
                                .withPhase("Failed")
                                .withReason("UnknownSimulation")
                                .withMessage(message)
                                .endStatus()
                                .build());
    }

    private static SimulatedPodAction report(Pod pod, String address, boolean ready, Instant now) {
        var time = ApiTimestamps.seconds(now);
        var running =
                new ContainerStateBuilder()
                        .withNewRunning()
                        .withStartedAt(time)
                        .endRunning()
                        .build();
        var done = terminated(0, now);
        return new SimulatedPodAction.UpdateStatus(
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

    private static SimulatedPodAction end(Pod pod, SimulatedPodOutcome outcome, Instant now) {
        int code = outcome == SimulatedPodOutcome.SUCCEEDS ? 0 : 1;
        return new SimulatedPodAction.UpdateStatus(
                new PodBuilder(pod)
                        .editStatus()
                        .withPhase(code == 0 ? "Succeeded" : "Failed")
                        .withConditions(conditions(pod, false, ApiTimestamps.seconds(now)))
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
                .withStartedAt(ApiTimestamps.seconds(now))
                .withFinishedAt(ApiTimestamps.seconds(now))
                .endTerminated()
                .build();
    }

    /**
     * Returns the Pod's updated conditions, keeping those of the scheduler and of readiness gates.
     */
    private static List<PodCondition> conditions(Pod pod, boolean ready, String now) {
        var desired =
                Map.of(
                        "Initialized",
                        true,
                        "ContainersReady",
                        ready,
                        "Ready",
                        ready && areGatesReady(pod));
        var conditions = new ArrayList<PodCondition>();
        if (pod.getStatus() != null) {
            conditions.addAll(pod.getStatus().getConditions());
            conditions.removeIf(each -> desired.containsKey(each.getType()));
        }
        for (var type : List.of("Initialized", "ContainersReady", "Ready")) {
            conditions.add(
                    new PodConditionBuilder()
                            .withType(type)
                            .withStatus(Boolean.TRUE.equals(desired.get(type)) ? "True" : "False")
                            .withLastTransitionTime(now)
                            .build());
        }
        return conditions;
    }

    private static boolean areGatesReady(Pod pod) {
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
