package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects what the containers of a Pod need in a sandbox that is there, or about to be. */
final class ContainerActionPlanner {
    private final PodSnapshot view;
    private final @Nullable String sandbox;
    private final List<PodAction> steps = new ArrayList<>();
    private final List<PodAction.ResizeContainer> resizes = new ArrayList<>();
    private final List<PodPlan.BackedOffContainer> held = new ArrayList<>();
    private int kept;

    /**
     * @param sandbox where they must run; null for one that is still to be made
     */
    ContainerActionPlanner(PodSnapshot view, @Nullable String sandbox) {
        this.view = view;
        this.sandbox = sandbox;
    }

    /** Returns false if the Pod is through: nothing runs, and nothing will run again. */
    boolean addAll() {
        var init = InitContainerPlan.of(view, sandbox);
        if (init.failed()) {
            return false;
        }
        init.wanted().forEach(this::add);
        if (!init.initialized()) {
            return true;
        }
        int before = kept + held.size() + steps.size();
        PodContainer.mains(view.pod()).forEach(this::add);
        return kept + held.size() + steps.size() > before;
    }

    /** Each starts once, whatever becomes of it, and keeps no Pod alive. */
    void addEphemerals() {
        for (var wanted : PodContainer.ephemerals(view.pod())) {
            var latest = view.observed().latest(wanted.name());
            if (latest == null || latest.state() instanceof ContainerState.Created) {
                add(wanted);
            }
        }
    }

    private void add(PodContainer wanted) {
        switch (ContainerDecision.of(wanted, view, sandbox)) {
            case ContainerDecision.NoAction(boolean running) -> kept += running ? 1 : 0;
            case ContainerDecision.NeedsStart start -> start(wanted, start);
            case ContainerDecision.InBackoff(var backOff, var until) ->
                    held.add(new PodPlan.BackedOffContainer(wanted.name(), backOff, until));
            case ContainerDecision.NeedsKill end -> end(wanted, end);
            case ContainerDecision.NeedsResize(var container) -> resize(container);
        }
    }

    private void start(PodContainer wanted, ContainerDecision.NeedsStart start) {
        if (start.leftover() != null) {
            steps.add(new PodAction.RemoveContainer(start.leftover().id()));
        }
        steps.add(new PodAction.StartContainer(wanted.name(), start.attempt(), view.round()));
    }

    private void resize(Container container) {
        kept++;
        resizes.add(new PodAction.ResizeContainer(container));
    }

    private void end(PodContainer wanted, ContainerDecision.NeedsKill end) {
        steps.add(
                new PodAction.KillContainers(
                        List.of(new PodAction.KillTarget(end.container(), end.grace(), end.message()))));
        if (end.restart()) {
            steps.add(new PodAction.StartContainer(wanted.name(), end.container().attempt() + 1, view.round()));
        }
    }

    List<PodAction> steps() {
        return steps;
    }

    /** Containers to resize: those first that get less memory, which makes room for the others. */
    List<PodAction.ResizeContainer> resizes() {
        return resizes.stream().sorted(Comparator.comparing(this::getsMoreMemory)).toList();
    }

    private boolean getsMoreMemory(PodAction.ResizeContainer resize) {
        var container = resize.container();
        var wanted = PodContainer.named(view.pod(), container.name());
        var size = view.resizing().sizes().get(container.id());
        return wanted != null
                && size != null
                && ResizableResources.of(wanted).memoryLimit() > size.memoryLimit();
    }

    List<PodPlan.BackedOffContainer> held() {
        return held;
    }

    Instant again(Instant deadline) {
        return held.stream()
                .map(PodPlan.BackedOffContainer::until)
                .reduce(deadline, (a, b) -> a.isBefore(b) ? a : b);
    }
}
