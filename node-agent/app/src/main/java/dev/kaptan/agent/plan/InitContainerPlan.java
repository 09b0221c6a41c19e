package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The init containers and sidecars that should run now. They run in order, each after its
 * predecessor has succeeded or, for a sidecar, started. Once a main container has been created,
 * initialization is complete and only sidecars are kept running.
 */
record InitContainerPlan(List<PodContainer> desired, boolean initialized, boolean failed) {

    /**
     * Determines which init containers and sidecars should run now.
     *
     * @param sandbox the ID of the current sandbox; init containers run again in each new sandbox
     */
    static InitContainerPlan of(PodSnapshot view, @Nullable String sandbox) {
        var inits = PodContainer.initContainers(view.pod());
        var initializedOnce =
                PodContainer.mainContainers(view.pod()).stream()
                        .anyMatch(main -> view.latest(main.name(), sandbox) != null);
        return initializedOnce
                ? new InitContainerPlan(
                        inits.stream().filter(InitContainerPlan::isSidecar).toList(), true, false)
                : inOrder(view, inits, sandbox);
    }

    private static InitContainerPlan inOrder(
            PodSnapshot view, List<PodContainer> inits, @Nullable String sandbox) {
        var sidecars = new ArrayList<PodContainer>();
        for (var init : inits) {
            var latest = view.latest(init.name(), sandbox);
            if (isSidecar(init)) {
                sidecars.add(init);
                if (!started(init, latest, view)) {
                    return new InitContainerPlan(sidecars, false, false);
                }
            } else if (!succeeded(latest)) {
                return failedPermanently(init, latest)
                        ? new InitContainerPlan(List.of(), false, true)
                        : new InitContainerPlan(plus(sidecars, init), false, false);
            }
        }
        return new InitContainerPlan(sidecars, true, false);
    }

    private static boolean isSidecar(PodContainer init) {
        return init.role() == ContainerRole.SIDECAR;
    }

    private static boolean started(
            PodContainer sidecar, @Nullable Container latest, PodSnapshot view) {
        return ObservedPod.isRunning(latest)
                && (sidecar.spec().getStartupProbe() == null
                        || view.health(latest).startup() == ProbeResults.ProbeResult.SUCCESS);
    }

    private static boolean succeeded(@Nullable Container latest) {
        var exit = ObservedPod.exit(latest);
        return exit != null && exit.exitCode() == 0;
    }

    private static boolean failedPermanently(PodContainer init, @Nullable Container latest) {
        return ObservedPod.exit(latest) instanceof ContainerState.Exited exit
                && !init.restartsAfter(exit.exitCode());
    }

    private static List<PodContainer> plus(List<PodContainer> sidecars, PodContainer init) {
        var desired = new ArrayList<>(sidecars);
        desired.add(init);
        return desired;
    }
}
