package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/** Plans the termination of a Pod: first its containers, then its sandbox. */
final class PodTerminationPlanner {
    private static final Duration ORPHAN_GRACE = Duration.ofSeconds(30);

    private PodTerminationPlanner() {}

    /** Plans to stop the containers and the sandbox, then to delete the Pod object. */
    static PodPlan forDeletedPod(PodSnapshot view, Duration grace) {
        var steps = new ArrayList<>(stopAll(view, grace));
        steps.add(new PodAction.DeletePodObject());
        return PodPlan.of(steps);
    }

    /**
     * Plans to stop the running containers and sandboxes. Exited containers are kept for their
     * logs.
     */
    static List<PodAction> stopAll(PodSnapshot view, Duration grace) {
        var steps = new ArrayList<>(kill(view.pod(), view.observed(), grace));
        view.observed().sandboxes().stream()
                .filter(Sandbox::running)
                .map(sandbox -> new PodAction.StopSandbox(sandbox.id()))
                .forEach(steps::add);
        return steps;
    }

    /** Plans to stop the main containers first, then the sidecars in reverse order. */
    static List<PodAction> kill(Pod pod, ObservedPod observed, Duration grace) {
        var order = new HashMap<String, Integer>();
        PodContainer.mainContainers(pod).forEach(main -> order.put(main.name(), 0));
        for (var init : PodContainer.initContainers(pod).reversed()) {
            if (init.role() == ContainerRole.SIDECAR) {
                order.put(init.name(), order.size());
            }
        }
        var targets =
                observed.running().stream()
                        .map(c ->
                                new PodAction.KillTarget(
                                        c,
                                        grace,
                                        stopping(c),
                                        order.getOrDefault(
                                                c.name(), PodAction.KillTarget.UNORDERED)))
                        .toList();
        return targets.isEmpty() ? List.of() : List.of(new PodAction.KillContainers(targets));
    }

    private static String stopping(Container container) {
        return "Stopping container " + container.name();
    }

    static List<PodAction> forOrphan(ObservedPod observed) {
        var steps = new ArrayList<PodAction>();
        var targets =
                observed.running().stream()
                        .map(c -> new PodAction.KillTarget(c, orphanGrace(c), stopping(c)))
                        .toList();
        if (!targets.isEmpty()) {
            steps.add(new PodAction.KillContainers(targets));
        }
        observed.sandboxes().forEach(sandbox -> steps.add(new PodAction.StopSandbox(sandbox.id())));
        observed.containers().forEach(c -> steps.add(new PodAction.RemoveContainer(c.id())));
        observed.sandboxes()
                .forEach(sandbox -> steps.add(new PodAction.RemoveSandbox(sandbox.id())));
        steps.add(new PodAction.RemoveVolumes());
        return steps;
    }

    /** Returns the grace period that the Pod had when the container was created. */
    private static Duration orphanGrace(Container container) {
        var seconds = container.labels().get(ContainerLabels.GRACE_SECONDS);
        return seconds == null ? ORPHAN_GRACE : PodAccessors.gracePeriod(Long.parseLong(seconds));
    }
}
