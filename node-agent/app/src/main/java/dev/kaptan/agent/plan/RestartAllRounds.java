package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts how often all containers of a Pod have begun together. A container that ends as a rule
 * with the action {@code RestartAllContainers} says begins the next round (KEP-5532). Each
 * container carries the number of its round, so that an agent that restarts midway goes on.
 */
final class RestartAllRounds {
    private RestartAllRounds() {}

    private static int of(Container container) {
        return Integer.parseInt(container.labels().getOrDefault(ContainerLabels.ROUND, "0"));
    }

    /** The round that containers begin in now. */
    static int current(PodSnapshot view) {
        if (PodContainer.all(view.pod()).stream().noneMatch(PodContainer::mayRestartAll)) {
            return 0;
        }
        int newest = newest(view);
        return beginners(view, newest).findAny().isPresent() ? newest + 1 : newest;
    }

    private static int newest(PodSnapshot view) {
        return view.observed().containers().stream().mapToInt(RestartAllRounds::of).max().orElse(0);
    }

    /** Containers whose end in that round began the next one. */
    private static Stream<Container> beginners(PodSnapshot view, int round) {
        return view.observed().containers().stream()
                .filter(container -> of(container) == round)
                .filter(container -> {
                    var exit = ObservedPod.exit(container);
                    var spec = PodContainer.named(view.pod(), container.name());
                    return exit != null && spec != null && spec.restartsAllAfter(exit.exitCode());
                });
    }

    static boolean isOver(PodSnapshot view, Container container) {
        return of(container) < current(view);
    }

    /** Whether nothing of the current round was made yet. */
    static boolean isAhead(PodSnapshot view) {
        return newest(view) < current(view);
    }

    /** Ends what still runs of earlier rounds: at once and without hooks, as upstream. */
    static List<PodAction> end(PodSnapshot view) {
        var targets =
                view.observed().running().stream()
                        .filter(container -> isOver(view, container))
                        .map(container -> new PodAction.KillTarget(container, Duration.ZERO, "killing"))
                        .toList();
        return targets.isEmpty() ? List.of() : List.of(new PodAction.KillContainers(targets));
    }

    /**
     * What the next round waits for; null if it may begin. A container that begins one after the
     * other waits as if it crashed, which upstream does not ask of it.
     */
    static ContainerDecision.@Nullable InBackoff hold(PodSnapshot view) {
        if (!isAhead(view)) {
            return null;
        }
        return beginners(view, newest(view))
                .map(container -> hold(view, container))
                .filter(wait -> wait != null)
                .findFirst()
                .orElse(null);
    }

    private static ContainerDecision.@Nullable InBackoff hold(PodSnapshot view, Container beginner) {
        var exit = ObservedPod.exit(beginner);
        return exit == null ? null : ContainerDecision.backOff(beginner.name(), exit, view);
    }
}
