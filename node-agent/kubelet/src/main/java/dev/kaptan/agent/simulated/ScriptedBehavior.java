package dev.kaptan.agent.simulated;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * What a simulated container does.
 *
 * @param process how it starts and exits, and what it prints when it starts
 * @param ready whether it is ready while it runs
 * @param pullFailure the error of pulling its image; null if the pull succeeds
 * @param exec runs a command in it; null if it does not support exec
 */
public record ScriptedBehavior(
        SimulatedBehavior process,
        boolean ready,
        @Nullable String pullFailure,
        @Nullable Function<List<String>, ExecResult> exec) {

    private static final String LOG =
            "This container is simulated: nothing runs in it, so it has no output of its own.";

    /**
     * Returns what a container does without a script. Init containers succeed, sidecars run, and
     * the others follow the Pod's {@value SimulatedPodOutcome#ANNOTATION} annotation.
     */
    public static ScriptedBehavior unscripted(Pod pod, PodContainer container) {
        var outcome =
                switch (container.role()) {
                    case INIT -> SimulatedPodOutcome.SUCCEEDS.text();
                    case SIDECAR, EPHEMERAL -> SimulatedPodOutcome.READY.text();
                    case MAIN -> SimulatedPodOutcome.requestedBy(pod);
                };
        boolean ready = !outcome.equals(SimulatedPodOutcome.NEVER_READY.text());
        return new ScriptedBehavior(process(outcome).writing(LOG), ready, null, null);
    }

    private static SimulatedBehavior process(String outcome) {
        try {
            return switch (SimulatedPodOutcome.of(outcome)) {
                case READY, NEVER_READY -> SimulatedBehavior.runsForever();
                case SUCCEEDS -> SimulatedBehavior.exits(0, Duration.ZERO);
                case FAILS -> SimulatedBehavior.exits(1, Duration.ZERO);
                case NEVER_STARTS ->
                        SimulatedBehavior.failsToStart(
                                "the annotation %s says %s"
                                        .formatted(SimulatedPodOutcome.ANNOTATION, outcome));
            };
        } catch (IllegalArgumentException unknown) {
            return SimulatedBehavior.failsToStart(String.valueOf(unknown.getMessage()));
        }
    }
}
