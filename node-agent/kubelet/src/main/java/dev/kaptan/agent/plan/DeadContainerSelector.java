package dev.kaptan.agent.plan;

import dev.kaptan.runtime.Container;

import java.util.ArrayList;
import java.util.List;

/**
 * Finds old container instances to remove. Keeps the two newest instances of each container; the
 * older of them is needed for {@code kubectl logs --previous} and {@code lastState}.
 */
final class DeadContainerSelector {
    private static final int KEPT_INSTANCES = 2;

    private DeadContainerSelector() {}

    static List<PodAction> of(PodSnapshot view) {
        var steps = new ArrayList<PodAction>();
        view.observed().containers().stream()
                .map(Container::name)
                .distinct()
                .flatMap(name -> view.observed().instances(name).stream().skip(KEPT_INSTANCES))
                .filter(container ->
                        !ObservedPod.isRunning(container) && !LostContainers.includes(container))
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
