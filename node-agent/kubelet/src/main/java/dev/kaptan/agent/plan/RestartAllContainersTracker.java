package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Container;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tracks RestartAllContainers restarts (KEP-5532). Each such restart begins a new numbered round.
 * Containers are labeled with their round, so the count survives an agent restart.
 */
final class RestartAllContainersTracker {
    private RestartAllContainersTracker() {}

    private static int of(Container container) {
        return Integer.parseInt(container.labels().getOrDefault(ContainerLabels.ROUND, "0"));
    }

    /** Returns the current round: the number of RestartAllContainers restarts so far. */
    static int current(PodSnapshot view) {
        if (PodContainer.all(view.pod()).stream().noneMatch(PodContainer::mayRestartAll)) {
            return 0;
        }
        int newest = newest(view);
        return triggeringContainers(view, newest).findAny().isPresent() ? newest + 1 : newest;
    }

    private static int newest(PodSnapshot view) {
        return view.observed().containers().stream()
                .mapToInt(RestartAllContainersTracker::of)
                .max()
                .orElse(0);
    }

    /** Returns the containers of the given round whose exit matched a RestartAllContainers rule. */
    private static Stream<Container> triggeringContainers(PodSnapshot view, int round) {
        return view.observed().containers().stream()
                .filter(container -> of(container) == round)
                .filter(container -> {
                    var exit = ObservedPod.exit(container);
                    var spec = PodContainer.named(view.pod(), container.name());
                    return exit != null && spec != null && spec.restartsAllAfter(exit.exitCode());
                });
    }

    static boolean isFromEarlierRound(PodSnapshot view, Container container) {
        return of(container) < current(view);
    }

    /**
     * Returns whether a RestartAllContainers restart was triggered but has created no container
     * yet.
     */
    static boolean isRoundPending(PodSnapshot view) {
        return newest(view) < current(view);
    }

    /**
     * Plans to kill the containers that predate the latest RestartAllContainers restart. Like
     * upstream, uses no grace period or hooks.
     */
    static List<PodAction> killEarlierRounds(PodSnapshot view) {
        var targets =
                view.observed().running().stream()
                        .filter(container -> isFromEarlierRound(view, container))
                        .map(container ->
                                new PodAction.KillTarget(container, Duration.ZERO, "killing"))
                        .toList();
        return targets.isEmpty() ? List.of() : List.of(new PodAction.KillContainers(targets));
    }

    /**
     * Returns the backoff that delays a RestartAllContainers restart, or null if there is none.
     * Unlike upstream, a container that repeatedly triggers such restarts backs off as if it had
     * crashed.
     */
    static ContainerDecision.@Nullable InBackoff backoff(PodSnapshot view) {
        if (!isRoundPending(view)) {
            return null;
        }
        return triggeringContainers(view, newest(view))
                .map(container -> backoff(view, container))
                .filter(wait -> wait != null)
                .findFirst()
                .orElse(null);
    }

    private static ContainerDecision.@Nullable InBackoff backoff(
            PodSnapshot view, Container trigger) {
        var exit = ObservedPod.exit(trigger);
        return exit == null ? null : ContainerDecision.backOff(trigger.name(), exit, view);
    }
}
