package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Computes the next actions for one Pod. */
public final class PodActionPlanner {

    private PodActionPlanner() {}

    public static PodPlan plan(PodSnapshot view) {
        return switch (view.lifetime()) {
            case PodLifecycleState.Deleted(var grace) ->
                    PodTerminationPlanner.forDeletedPod(view, grace);
            case PodLifecycleState.Terminal(var grace) ->
                    PodPlan.of(PodTerminationPlanner.stopAll(view, grace));
            case PodLifecycleState.DeadlineExceeded(var grace) ->
                    PodPlan.of(PodTerminationPlanner.stopAll(view, grace));
            case PodLifecycleState.Evicted(var why) ->
                    PodPlan.of(PodTerminationPlanner.stopAll(view, why.grace()));
            case PodLifecycleState.Active runs -> running(view, runs);
        };
    }

    private static PodPlan running(PodSnapshot view, PodLifecycleState.Active runs) {
        if (InitContainerPlan.of(view, LostContainers.SANDBOX).failed()) {
            return planTermination(view);
        }
        var latest = view.observed().latestSandbox();
        if (latest != null && usable(latest, view)) {
            return inSandbox(view, latest, runs);
        }
        return planNewSandbox(view, latest, runs);
    }

    /** Returns whether the sandbox is running and has an IP address or uses the host network. */
    private static boolean usable(Sandbox sandbox, PodSnapshot view) {
        return sandbox.running()
                && (PodAccessors.usesHostNetwork(view.pod()) || sandbox.ip() != null);
    }

    private static PodPlan planTermination(PodSnapshot view) {
        return PodPlan.of(
                PodTerminationPlanner.stopAll(view, PodAccessors.gracePeriod(view.pod())));
    }

    private static PodPlan planNewSandbox(
            PodSnapshot view, @Nullable Sandbox lost, PodLifecycleState.Active runs) {
        var containers = new ContainerActionPlanner(view, null);
        if (forbidsAnotherSandbox(view, lost) || !hasWork(view) || !containers.addAll()) {
            return planTermination(view);
        }
        var steps = new ArrayList<PodAction>();
        if (lost != null) {
            steps.add(new PodAction.AnnounceSandboxChange());
            steps.addAll(
                    PodTerminationPlanner.kill(
                            view.pod(), view.observed(), PodAccessors.gracePeriod(view.pod())));
        }
        view.observed().sandboxes().forEach(old -> steps.add(new PodAction.StopSandbox(old.id())));
        steps.add(new PodAction.PrepareVolumes());
        steps.add(new PodAction.CreateSandbox(lost == null ? 0 : lost.attempt() + 1));
        steps.addAll(containers.steps());
        return new PodPlan(steps, containers.backedOff(), containers.nextSyncTime(runs.endsAt()));
    }

    /** Returns whether a main container still needs to run. Only then is a new sandbox created. */
    private static boolean hasWork(PodSnapshot view) {
        return PodContainer.mainContainers(view.pod()).stream()
                .anyMatch(main ->
                        !(ContainerDecision.of(main, view, null)
                                instanceof ContainerDecision.NoAction));
    }

    /**
     * Returns whether restart policy Never, of the Pod or of a failed init container, forbids
     * replacing the Pod's lost sandbox.
     */
    private static boolean forbidsAnotherSandbox(PodSnapshot view, @Nullable Sandbox lost) {
        if (lost == null || view.observed().containers().isEmpty()) {
            return false;
        }
        return "Never".equals(view.pod().getSpec().getRestartPolicy())
                || InitContainerPlan.of(view, lost.id()).failed();
    }

    private static PodPlan inSandbox(
            PodSnapshot view, Sandbox sandbox, PodLifecycleState.Active runs) {
        var outdated = RestartAllContainersTracker.killEarlierRounds(view);
        if (!outdated.isEmpty()) {
            return PodPlan.of(outdated);
        }
        var containers = new ContainerActionPlanner(view, sandbox.id());
        if (!containers.addAll()) {
            return planTermination(view);
        }
        containers.addEphemerals();
        var steps = new ArrayList<PodAction>(containers.steps());
        if (steps.stream().anyMatch(PodAction.StartContainer.class::isInstance)) {
            steps.addFirst(new PodAction.PrepareVolumes());
        }
        steps.addAll(DeadContainerSelector.of(view));
        steps.addAll(containers.resizes()); // last, because the kernel may reject them
        return new PodPlan(steps, containers.backedOff(), containers.nextSyncTime(runs.endsAt()));
    }

    /** Plans to stop the containers of a Pod that no longer exists, by its last known spec. */
    public static List<PodAction> planRemoved(Pod pod, ObservedPod observed) {
        return PodTerminationPlanner.kill(
                pod, observed, PodLifecycleState.gracePeriodAfterRemoval(pod));
    }

    /** Plans to stop the containers of a Pod whose node stops. */
    public static List<PodAction> planStop(Pod pod, ObservedPod observed, Duration grace) {
        return PodTerminationPlanner.kill(pod, observed, grace);
    }

    /** Plans the removal of a deleted Pod's remaining runtime state. */
    public static List<PodAction> planOrphan(ObservedPod observed) {
        return PodTerminationPlanner.forOrphan(observed);
    }
}
