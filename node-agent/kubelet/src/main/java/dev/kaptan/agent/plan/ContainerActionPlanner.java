package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.ContainerState;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the actions that a Pod's containers need in an existing or planned sandbox. */
final class ContainerActionPlanner {
    private final PodSnapshot view;
    private final @Nullable String sandbox;
    private final List<PodAction> steps = new ArrayList<>();
    private final List<PodAction.ResizeContainer> resizes = new ArrayList<>();
    private final List<PodPlan.BackedOffContainer> backedOff = new ArrayList<>();

    /** The number of containers that run, or will after a start or a backoff. */
    private int alive;

    /**
     * @param sandbox the ID of the Pod's sandbox; null if it has not been created yet
     */
    ContainerActionPlanner(PodSnapshot view, @Nullable String sandbox) {
        this.view = view;
        this.sandbox = sandbox;
    }

    /**
     * Plans the init and main containers. Returns false if the Pod has finished: nothing is running
     * and nothing will restart.
     */
    boolean addAll() {
        var init = InitContainerPlan.of(view, sandbox);
        if (init.failed()) {
            return false;
        }
        init.desired().forEach(this::add);
        if (!init.initialized()) {
            return true;
        }
        int before = alive;
        PodContainer.mainContainers(view.pod()).forEach(this::add);
        return alive > before;
    }

    /** Plans the ephemeral containers. They start only once and do not keep the Pod running. */
    void addEphemerals() {
        for (var desired : PodContainer.ephemeralContainers(view.pod())) {
            var latest = view.observed().latest(desired.name());
            if (latest == null || latest.state() instanceof ContainerState.Created) {
                add(desired);
            }
        }
    }

    private void add(PodContainer desired) {
        var decision = ContainerDecision.of(desired, view, sandbox);
        alive += decision.keepsPodAlive() ? 1 : 0;
        switch (decision) {
            case ContainerDecision.NoAction none -> {}
            case ContainerDecision.NeedsStart start -> start(desired, start);
            case ContainerDecision.InBackoff(var backOff, var until) ->
                    backedOff.add(new PodPlan.BackedOffContainer(desired.name(), backOff, until));
            case ContainerDecision.NeedsKill end -> kill(desired, end);
            case ContainerDecision.NeedsResize(var container) ->
                    resizes.add(new PodAction.ResizeContainer(container));
        }
    }

    private void start(PodContainer desired, ContainerDecision.NeedsStart start) {
        if (start.leftover() != null) {
            steps.add(new PodAction.RemoveContainer(start.leftover().id()));
        }
        steps.add(new PodAction.StartContainer(desired.name(), start.attempt(), view.round()));
    }

    /**
     * As upstream, the restart after a kill backs off from the exit before it. So a container that
     * its probe kills sooner than its backoff ends goes into CrashLoopBackOff.
     */
    private void kill(PodContainer desired, ContainerDecision.NeedsKill end) {
        steps.add(
                new PodAction.KillContainers(
                        List.of(
                                new PodAction.KillTarget(
                                        end.container(), end.grace(), end.message()))));
        if (end.restart()) {
            var lastExit = view.observed().lastExit(desired.name());
            var backoff =
                    lastExit == null
                            ? null
                            : ContainerDecision.backOff(desired.name(), lastExit, view);
            steps.add(
                    new PodAction.StartContainer(
                            desired.name(),
                            end.container().attempt() + 1,
                            view.round(),
                            backoff == null ? Instant.MIN : backoff.until()));
        }
    }

    List<PodAction> steps() {
        return steps;
    }

    /**
     * Returns the containers to resize, with memory decreases first to free capacity for the
     * others.
     */
    List<PodAction.ResizeContainer> resizes() {
        return resizes.stream().sorted(Comparator.comparing(this::getsMoreMemory)).toList();
    }

    private boolean getsMoreMemory(PodAction.ResizeContainer resize) {
        var container = resize.container();
        var desired = PodContainer.named(view.pod(), container.name());
        var size = view.resizing().sizes().get(container.id());
        return desired != null
                && size != null
                && ResizableResources.of(desired).memoryLimit() > size.memoryLimit();
    }

    List<PodPlan.BackedOffContainer> backedOff() {
        return backedOff;
    }

    Instant nextSyncTime(Instant deadline) {
        return backedOff.stream()
                .map(PodPlan.BackedOffContainer::until)
                .reduce(deadline, (a, b) -> a.isBefore(b) ? a : b);
    }
}
