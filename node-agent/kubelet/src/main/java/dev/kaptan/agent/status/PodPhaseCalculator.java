package dev.kaptan.agent.status;

import dev.kaptan.agent.plan.PodLifecycleState;
import dev.kaptan.agent.plan.PodSnapshot;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodContainer.ContainerRole;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Derives the phase of a Pod from its container statuses, like upstream's {@code getPhase}. */
final class PodPhaseCalculator {
    static final String PENDING = "Pending";
    static final String RUNNING = "Running";
    static final String SUCCEEDED = "Succeeded";
    static final String FAILED = "Failed";

    private PodPhaseCalculator() {}

    static boolean isTerminal(String phase) {
        return phase.equals(SUCCEEDED) || phase.equals(FAILED);
    }

    /**
     * Returns the phase. As upstream, it is not terminal while a container such as a sidecar still
     * runs, because controllers take a terminal Pod's resources to be free.
     */
    static String of(
            PodStatusInput input, List<ContainerStatus> inits, List<ContainerStatus> mains) {
        var phase = ofContainers(input, inits, mains);
        var view = input.view();
        if (!isTerminal(phase)
                || view.lifetime() instanceof PodLifecycleState.Terminal
                || view.observed().running().isEmpty()) {
            return phase;
        }
        return mains.stream().anyMatch(main -> main.getContainerID() != null) ? RUNNING : PENDING;
    }

    /**
     * Returns the phase that the conditions reflect. As upstream, a Pod whose deadline has passed
     * or whose init container has failed is unready at once, although its phase waits for its
     * containers. A Pod that is deleted before all containers were created keeps its conditions.
     */
    static String forConditions(
            PodStatusInput input,
            List<ContainerStatus> inits,
            List<ContainerStatus> mains,
            String phase) {
        var view = input.view();
        if (view.lifetime() instanceof PodLifecycleState.DeadlineExceeded
                || "DeadlineExceeded"
                        .equals(
                                view.pod().getStatus() == null
                                        ? null
                                        : view.pod().getStatus().getReason())) {
            return FAILED;
        }
        if (mains.stream().allMatch(main -> main.getContainerID() != null)) {
            return phase;
        }
        if (initFailed(PodContainer.initContainers(view.pod()), inits)) {
            return FAILED;
        }
        return view.lifetime() instanceof PodLifecycleState.Deleted ? PENDING : phase;
    }

    private static String ofContainers(
            PodStatusInput input, List<ContainerStatus> inits, List<ContainerStatus> mains) {
        var view = input.view();
        boolean runsAnything = !view.observed().running().isEmpty();
        var lifetime = view.lifetime();
        if (lifetime instanceof PodLifecycleState.Terminal) {
            return Objects.requireNonNull(view.pod().getStatus().getPhase());
        }
        boolean mustEnd =
                lifetime instanceof PodLifecycleState.DeadlineExceeded
                        || lifetime instanceof PodLifecycleState.Evicted;
        if (mustEnd && !runsAnything) {
            return FAILED;
        }
        if (lifetime instanceof PodLifecycleState.Deleted && !runsAnything) {
            return terminalPhase(mains);
        }
        if (PodContainer.mainContainers(view.pod()).stream()
                .anyMatch(main -> view.restartsWithAll(view.observed().latest(main.name())))) {
            return initFailedInCurrentRound(PodContainer.initContainers(view.pod()), inits)
                    ? FAILED
                    : RUNNING;
        }
        var phase =
                activePhase(
                        PodContainer.initContainers(view.pod()),
                        inits,
                        PodContainer.mainContainers(view.pod()),
                        mains);
        return phase.equals(RUNNING) && initializesAgain(view, inits) ? PENDING : phase;
    }

    /**
     * Returns whether an init container or sidecar runs, but no main container has run in a live
     * sandbox.
     */
    private static boolean initializesAgain(PodSnapshot view, List<ContainerStatus> inits) {
        var sandbox = view.observed().latestSandbox();
        return sandbox != null
                && inits.stream().anyMatch(init -> init.getState().getRunning() != null)
                && (!sandbox.running()
                        || PodContainer.mainContainers(view.pod()).stream()
                                .allMatch(main ->
                                        view.observed().latest(main.name(), sandbox.id()) == null));
    }

    static String activePhase(
            List<PodContainer> initSpecs,
            List<ContainerStatus> inits,
            List<PodContainer> mainSpecs,
            List<ContainerStatus> mains) {
        boolean mainStarted = mains.stream().anyMatch(s -> s.getContainerID() != null);
        if (!mainStarted) {
            return initFailed(initSpecs, inits) ? FAILED : PENDING;
        }
        if (mains.stream().anyMatch(PodPhaseCalculator::neverRan)) {
            return PENDING;
        }
        if (mains.stream().anyMatch(s -> s.getState().getRunning() != null)) {
            return RUNNING;
        }
        return willRestart(mainSpecs, mains) ? RUNNING : terminalPhase(mains);
    }

    private static boolean initFailed(List<PodContainer> specs, List<ContainerStatus> statuses) {
        return initFailed(specs, statuses, PodPhaseCalculator::lastTermination);
    }

    /** Returns whether an init container has failed since the last RestartAllContainers restart. */
    private static boolean initFailedInCurrentRound(
            List<PodContainer> specs, List<ContainerStatus> statuses) {
        return initFailed(specs, statuses, status -> status.getState().getTerminated());
    }

    private static boolean initFailed(
            List<PodContainer> specs,
            List<ContainerStatus> statuses,
            Function<ContainerStatus, @Nullable ContainerStateTerminated> end) {
        for (int i = 0; i < specs.size(); i++) {
            var terminated = end.apply(statuses.get(i));
            if (specs.get(i).role() == ContainerRole.INIT
                    && terminated != null
                    && terminated.getExitCode() != 0
                    && !specs.get(i).restartsAfter(terminated.getExitCode())) {
                return true;
            }
        }
        return false;
    }

    private static boolean neverRan(ContainerStatus status) {
        return status.getState().getWaiting() != null
                && status.getLastState().getTerminated() == null;
    }

    private static boolean willRestart(List<PodContainer> specs, List<ContainerStatus> statuses) {
        for (int i = 0; i < specs.size(); i++) {
            var terminated = lastTermination(statuses.get(i));
            if (terminated == null || specs.get(i).restartsAfter(terminated.getExitCode())) {
                return true;
            }
        }
        return false;
    }

    static String terminalPhase(List<ContainerStatus> mains) {
        return mains.stream().allMatch(PodPhaseCalculator::succeeded) ? SUCCEEDED : FAILED;
    }

    private static boolean succeeded(ContainerStatus status) {
        var terminated = lastTermination(status);
        return terminated != null && terminated.getExitCode() == 0;
    }

    /**
     * Returns the last termination of a container that is not running, or null if there is none.
     */
    private static @Nullable ContainerStateTerminated lastTermination(ContainerStatus status) {
        return status.getState().getWaiting() == null
                ? status.getState().getTerminated()
                : status.getLastState().getTerminated();
    }
}
