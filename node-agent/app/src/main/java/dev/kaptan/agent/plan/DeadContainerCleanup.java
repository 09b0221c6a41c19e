package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds old runs to remove. The newest run of each container stays, and the one before it, for
 * {@code kubectl logs --previous} and the last state.
 */
final class DeadContainerCleanup {
    private static final int KEPT_RUNS = 2;

    private DeadContainerCleanup() {}

    static List<PodAction> of(PodSnapshot view) {
        var steps = new ArrayList<PodAction>();
        view.observed().containers().stream()
                .map(Container::name)
                .distinct()
                .flatMap(name -> view.observed().runs(name).stream().skip(KEPT_RUNS))
                .filter(container -> !ObservedPod.isRunning(container))
                .forEach(container -> steps.add(new PodAction.RemoveContainer(container.id())));
        view.observed().sandboxes().stream()
                .skip(1)
                .filter(old ->
                        view.observed().containers().stream()
                                .noneMatch(c -> c.sandboxId().equals(old.id())))
                .forEach(sandbox -> {
                    steps.add(new PodAction.StopSandbox(sandbox.id()));
                    steps.add(new PodAction.RemoveSandbox(sandbox.id()));
                });
        return steps;
    }
}
