package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.ContainerLabels;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerState.Created;
import dev.kaptan.runtime.ContainerState.Exited;
import dev.kaptan.runtime.ContainerState.Running;

import io.fabric8.kubernetes.api.model.Probe;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;

/** What to do with one container of an active Pod. */
sealed interface ContainerDecision {

    /** The container is running as desired, or has terminated permanently. */
    record NoAction(boolean running) implements ContainerDecision {}

    /**
     * The container must be started.
     *
     * @param leftover an instance that was created but never started, to be removed first; or null
     */
    record NeedsStart(int attempt, @Nullable Container leftover) implements ContainerDecision {}

    /** The container must be started after its backoff has expired. */
    record InBackoff(RestartBackoff backOff, Instant until) implements ContainerDecision {}

    /**
     * The container is running and must be killed, then started again if {@code restart} is set.
     */
    record NeedsKill(Container container, String message, Duration grace, boolean restart)
            implements ContainerDecision {}

    /** The container is running and must be resized in place. */
    record NeedsResize(Container container) implements ContainerDecision {}

    /** Returns whether the container runs after this decision is carried out, now or later. */
    default boolean keepsPodAlive() {
        return switch (this) {
            case NoAction none -> none.running();
            case NeedsKill kill -> kill.restart();
            case NeedsStart start -> true;
            case InBackoff backoff -> true;
            case NeedsResize resize -> true;
        };
    }

    /**
     * Decides what to do with a container.
     *
     * @param sandbox the ID of the Pod's sandbox; null if it has not been created yet
     */
    static ContainerDecision of(PodContainer spec, PodSnapshot view, @Nullable String sandbox) {
        var latest = view.observed().latest(spec.name());
        if (latest == null) {
            return startUnlessBackedOff(spec, 0, null, view);
        }
        if (view.restartsWithAll(latest)) {
            return forRestartAll(spec, latest, view);
        }
        return latest.sandboxId().equals(sandbox)
                ? inSandbox(spec, latest, view)
                : forLostSandbox(spec, latest, view);
    }

    /**
     * Restarts a container as part of a RestartAllContainers action, regardless of its exit code.
     */
    private static ContainerDecision forRestartAll(
            PodContainer spec, Container latest, PodSnapshot view) {
        var inBackoff = RestartAllContainersTracker.backoff(view);
        if (inBackoff != null) {
            return inBackoff;
        }
        return latest.state() instanceof Created
                ? startUnlessBackedOff(spec, latest.attempt(), latest, view)
                : startUnlessBackedOff(spec, latest.attempt() + 1, null, view);
    }

    /** Decides whether a container whose sandbox was lost restarts in a new sandbox. */
    private static ContainerDecision forLostSandbox(
            PodContainer spec, Container latest, PodSnapshot view) {
        return switch (latest.state()) {
            case Created() -> startUnlessBackedOff(spec, latest.attempt(), latest, view);
            case Exited exited when spec.role() == PodContainer.ContainerRole.MAIN ->
                    spec.restartsAfter(exited.exitCode())
                            ? afterExit(spec, latest, exited, view)
                            : new NoAction(false);
            case Exited exited -> startUnlessBackedOff(spec, latest.attempt() + 1, null, view);
            // As upstream, only the Pod's own policy forbids this, by forbidding another sandbox.
            case Running running -> startUnlessBackedOff(spec, latest.attempt() + 1, null, view);
        };
    }

    private static ContainerDecision inSandbox(
            PodContainer spec, Container latest, PodSnapshot view) {
        return switch (latest.state()) {
            case Created() -> startUnlessBackedOff(spec, latest.attempt(), latest, view);
            case Running running -> forRunning(spec, latest, view);
            case Exited exited ->
                    spec.restartsAfter(exited.exitCode())
                            ? afterExit(spec, latest, exited, view)
                            : new NoAction(false);
        };
    }

    private static ContainerDecision afterExit(
            PodContainer spec, Container latest, Exited exited, PodSnapshot view) {
        var inBackoff = backOff(spec.name(), exited, view);
        var failure = view.failures().get(spec.name());
        if (failure != null && failure.leftExitedContainer()) {
            return inBackoff == null
                    ? new NeedsStart(latest.attempt() + 1, null)
                    : new InBackoff(
                            inBackoff.backOff(), failure.nextChange(view.now(), inBackoff.until()));
        }
        return inBackoff == null
                ? startUnlessBackedOff(spec, latest.attempt() + 1, null, view)
                : inBackoff;
    }

    /** Returns the exited container's remaining backoff, or null if it may restart now. */
    static @Nullable InBackoff backOff(String name, Exited exited, PodSnapshot view) {
        var backOff = view.backOffs().get(name);
        if (backOff == null) {
            return null;
        }
        var until = backOff.until(exited.finishedAt());
        return view.now().isBefore(until) ? new InBackoff(backOff, until) : null;
    }

    private static ContainerDecision startUnlessBackedOff(
            PodContainer spec, int attempt, @Nullable Container leftover, PodSnapshot view) {
        var failure = view.failures().get(spec.name());
        return failure != null && view.now().isBefore(failure.retryAt())
                ? new InBackoff(
                        failure.backOff(), failure.nextChange(view.now(), failure.retryAt()))
                : new NeedsStart(attempt, leftover);
    }

    private static ContainerDecision forRunning(
            PodContainer spec, Container running, PodSnapshot view) {
        if (spec.role() == PodContainer.ContainerRole.INIT) {
            // As upstream, it runs to its end even if its image changes.
            return resized(spec, running, view);
        }
        var grace = PodAccessors.gracePeriod(view.pod());
        if (!spec.hash().equals(running.labels().get(ContainerLabels.HASH))) {
            return kill(spec, running, grace, "definition changed", true);
        }
        var probeResults = view.health(running);
        boolean restart = spec.restartPolicy() != PodContainer.RestartPolicy.NEVER;
        if (spec.spec().getLivenessProbe() != null
                && probeResults.liveness() == ProbeResults.ProbeResult.FAILURE) {
            var probeGrace = grace(spec.spec().getLivenessProbe(), grace);
            return kill(spec, running, probeGrace, "failed liveness probe", restart);
        }
        if (spec.spec().getStartupProbe() != null
                && probeResults.startup() == ProbeResults.ProbeResult.FAILURE) {
            var probeGrace = grace(spec.spec().getStartupProbe(), grace);
            return kill(spec, running, probeGrace, "failed startup probe", restart);
        }
        return resized(spec, running, view);
    }

    private static ContainerDecision resized(
            PodContainer spec, Container running, PodSnapshot view) {
        var size = view.resizing().sizes().get(running.id());
        var requested = ResizableResources.of(spec);
        if (size == null || size.isEquivalentTo(requested)) {
            return new NoAction(true);
        }
        return resizeRequiresRestart(spec, size, requested)
                ? new NeedsKill(
                        running,
                        "Container %s resize requires restart".formatted(running.name()),
                        PodAccessors.gracePeriod(view.pod()),
                        true)
                : new NeedsResize(running);
    }

    /** Returns whether the container's {@code resizePolicy} requires a restart for this resize. */
    private static boolean resizeRequiresRestart(
            PodContainer spec, ResizableResources now, ResizableResources then) {
        return spec.spec().getResizePolicy().stream()
                .filter(policy -> "RestartContainer".equals(policy.getRestartPolicy()))
                .anyMatch(policy -> now.differs(then, policy.getResourceName()));
    }

    private static NeedsKill kill(
            PodContainer spec, Container running, Duration grace, String why, boolean restart) {
        var message =
                spec.role() == PodContainer.ContainerRole.SIDECAR
                        ? "Init container %s %s".formatted(spec.name(), why)
                        : "Container %s %s%s"
                                .formatted(spec.name(), why, restart ? ", will be restarted" : "");
        return new NeedsKill(running, message, grace, restart);
    }

    private static Duration grace(Probe probe, Duration podGrace) {
        var seconds = probe.getTerminationGracePeriodSeconds();
        return seconds == null ? podGrace : PodAccessors.gracePeriod(seconds);
    }
}
