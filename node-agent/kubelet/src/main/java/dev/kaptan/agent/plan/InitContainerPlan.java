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
 * predecessor has succeeded or, for a sidecar, started. Initialization never goes back: an earlier
 * sidecar is restarted, but nothing waits for it.
 */
record InitContainerPlan(List<PodContainer> desired, boolean initialized, boolean failed) {

    /**
     * Determines which init containers and sidecars should run now.
     *
     * @param sandbox the ID of the current sandbox; init containers run again in each new sandbox
     */
    static InitContainerPlan of(PodSnapshot view, @Nullable String sandbox) {
        var inits = PodContainer.initContainers(view.pod());
        boolean initialized =
                PodContainer.mainContainers(view.pod()).stream()
                        .anyMatch(main -> view.latest(main.name(), sandbox) != null);
        return initialized
                ? new InitContainerPlan(
                        inits.stream().filter(InitContainerPlan::isSidecar).toList(), true, false)
                : inOrder(view, inits, sandbox);
    }

    private static InitContainerPlan inOrder(
            PodSnapshot view, List<PodContainer> inits, @Nullable String sandbox) {
        int reached = inits.size() - 1;
        while (reached > 0 && view.latest(inits.get(reached).name(), sandbox) == null) {
            reached--;
        }
        var sidecars = new ArrayList<PodContainer>();
        for (int i = 0; i < inits.size(); i++) {
            var init = inits.get(i);
            var latest = view.latest(init.name(), sandbox);
            if (isSidecar(init)) {
                sidecars.add(init);
                if (i >= reached && !started(init, latest, view)) {
                    return new InitContainerPlan(sidecars, false, false);
                }
            } else if (i >= reached && !ObservedPod.succeeded(latest)) {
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
