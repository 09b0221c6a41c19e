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

/** What must happen to one container of a Pod that may run. */
sealed interface ContainerDecision {

    /** It runs as it should, or has ended for good. */
    record NoAction(boolean running) implements ContainerDecision {}

    /** It must be started. {@code leftover} was created but never started, and goes first. */
    record NeedsStart(int attempt, @Nullable Container leftover) implements ContainerDecision {}

    /** It must be started, but not before its back-off has passed. */
    record InBackoff(RestartBackoff backOff, Instant until) implements ContainerDecision {}

    /** It runs and must be ended, to be started again if {@code restart}. */
    record NeedsKill(Container container, String message, Duration grace, boolean restart)
            implements ContainerDecision {}

    /** It runs, and goes on with another size. */
    record NeedsResize(Container container) implements ContainerDecision {}

    /**
     * @param sandbox where it must run; null for one that is still to be made
     */
    static ContainerDecision of(PodContainer wanted, PodSnapshot view, @Nullable String sandbox) {
        var latest = view.observed().latest(wanted.name());
        if (latest == null) {
            return startUnlessHeld(wanted, 0, null, view);
        }
        if (view.beginsAnew(latest)) {
            return anew(wanted, latest, view);
        }
        return latest.sandboxId().equals(sandbox)
                ? inSandbox(wanted, latest, view)
                : ofLost(wanted, latest, view);
    }

    /** All containers of the Pod begin together, however this one ended. */
    private static ContainerDecision anew(PodContainer wanted, Container latest, PodSnapshot view) {
        var wait = RestartAllRounds.hold(view);
        if (wait != null) {
            return wait;
        }
        return latest.state() instanceof Created
                ? startUnlessHeld(wanted, latest.attempt(), latest, view)
                : startUnlessHeld(wanted, latest.attempt() + 1, null, view);
    }

    /** Its sandbox is gone, and it with it: what was not finished starts anew. */
    private static ContainerDecision ofLost(PodContainer wanted, Container latest, PodSnapshot view) {
        return switch (latest.state()) {
            case Created() -> startUnlessHeld(wanted, latest.attempt(), latest, view);
            case Exited exited when wanted.role() == PodContainer.ContainerRole.MAIN ->
                    wanted.restartsAfter(exited.exitCode())
                            ? afterExit(wanted, latest, exited, view)
                            : new NoAction(false);
            case Exited exited -> startUnlessHeld(wanted, latest.attempt() + 1, null, view);
            case Running running ->
                    wanted.restartPolicy() == PodContainer.RestartPolicy.NEVER
                            ? new NoAction(false)
                            : startUnlessHeld(wanted, latest.attempt() + 1, null, view);
        };
    }

    private static ContainerDecision inSandbox(PodContainer wanted, Container latest, PodSnapshot view) {
        return switch (latest.state()) {
            case Created() -> startUnlessHeld(wanted, latest.attempt(), latest, view);
            case Running running -> ofRunning(wanted, latest, view);
            case Exited exited ->
                    wanted.restartsAfter(exited.exitCode())
                            ? afterExit(wanted, latest, exited, view)
                            : new NoAction(false);
        };
    }

    private static ContainerDecision afterExit(
            PodContainer wanted, Container latest, Exited exited, PodSnapshot view) {
        var wait = backOff(wanted.name(), exited, view);
        return wait == null ? startUnlessHeld(wanted, latest.attempt() + 1, null, view) : wait;
    }

    /** What a container that ended like this waits for; null if it may begin again. */
    static @Nullable InBackoff backOff(String name, Exited exited, PodSnapshot view) {
        var backOff = view.backOffs().get(name);
        if (backOff == null) {
            return null;
        }
        var until = backOff.until(exited.finishedAt());
        return view.now().isBefore(until) ? new InBackoff(backOff, until) : null;
    }

    private static ContainerDecision startUnlessHeld(
            PodContainer wanted, int attempt, @Nullable Container leftover, PodSnapshot view) {
        var failure = view.failures().get(wanted.name());
        return failure != null && view.now().isBefore(failure.retryAt())
                ? new InBackoff(failure.backOff(), failure.nextChange(view.now()))
                : new NeedsStart(attempt, leftover);
    }

    private static ContainerDecision ofRunning(
            PodContainer wanted, Container running, PodSnapshot view) {
        var grace = PodAccessors.grace(view.pod());
        if (!wanted.hash().equals(running.labels().get(ContainerLabels.HASH))) {
            return end(running, grace, "Container %s definition changed", true);
        }
        var health = view.health(running);
        boolean restart = wanted.restartPolicy() != PodContainer.RestartPolicy.NEVER;
        if (wanted.spec().getLivenessProbe() != null
                && health.liveness() == ProbeResults.ProbeResult.FAILURE) {
            var probeGrace = grace(wanted.spec().getLivenessProbe(), grace);
            return end(running, probeGrace, "Container %s failed liveness probe", restart);
        }
        if (wanted.spec().getStartupProbe() != null && health.startup() == ProbeResults.ProbeResult.FAILURE) {
            var probeGrace = grace(wanted.spec().getStartupProbe(), grace);
            return end(running, probeGrace, "Container %s failed startup probe", restart);
        }
        return resized(wanted, running, view);
    }

    private static ContainerDecision resized(PodContainer wanted, Container running, PodSnapshot view) {
        var size = view.resizing().sizes().get(running.id());
        var asked = ResizableResources.of(wanted);
        if (size == null || size.same(asked)) {
            return new NoAction(true);
        }
        return restartsFor(wanted, size, asked)
                ? new NeedsKill(
                        running,
                        "Container %s resize requires restart".formatted(running.name()),
                        PodAccessors.grace(view.pod()),
                        true)
                : new NeedsResize(running);
    }

    /** By its {@code resizePolicy}; a resource without one changes in place. */
    private static boolean restartsFor(PodContainer wanted, ResizableResources now, ResizableResources then) {
        return wanted.spec().getResizePolicy().stream()
                .filter(policy -> "RestartContainer".equals(policy.getRestartPolicy()))
                .anyMatch(policy -> now.differs(then, policy.getResourceName()));
    }

    private static NeedsKill end(Container running, Duration grace, String why, boolean restart) {
        var message = why.formatted(running.name()) + (restart ? ", will be restarted" : "");
        return new NeedsKill(running, message, grace, restart);
    }

    private static Duration grace(Probe probe, Duration podGrace) {
        var seconds = probe.getTerminationGracePeriodSeconds();
        return seconds == null ? podGrace : PodAccessors.grace(seconds);
    }
}
