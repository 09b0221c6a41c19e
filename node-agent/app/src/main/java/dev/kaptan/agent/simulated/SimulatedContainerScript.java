package dev.kaptan.agent.simulated;

import dev.kaptan.client.simulation.SimulatedPodOutcome;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.ContainerScript;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Simulates each container according to the outcome that {@link SimulatedPodRewriter} stored in its
 * command.
 */
public final class SimulatedContainerScript implements ContainerScript {

    private static final String LOG =
            "This container is simulated: nothing runs in it, so it has no output of its own.";

    @Override
    public SimulatedBehavior behavior(ContainerSpec spec) {
        var command = spec.command();
        var outcome =
                command == null ? SimulatedPodOutcome.READY.text() : String.join(" ", command);
        return behaviour(outcome).writing(LOG);
    }

    private static SimulatedBehavior behaviour(String outcome) {
        try {
            return switch (SimulatedPodOutcome.of(outcome)) {
                case READY, NEVER_READY -> SimulatedBehavior.runsForever();
                case SUCCEEDS -> SimulatedBehavior.exits(0, Duration.ZERO);
                case FAILS -> SimulatedBehavior.exits(1, Duration.ZERO);
                case NEVER_STARTS -> SimulatedBehavior.failsToStart(annotationMessage(outcome));
            };
        } catch (IllegalArgumentException unknown) {
            return SimulatedBehavior.failsToStart(String.valueOf(unknown.getMessage()));
        }
    }

    private static String annotationMessage(String outcome) {
        return "the annotation %s says %s".formatted(SimulatedPodOutcome.ANNOTATION, outcome);
    }

    /** Always fails: exec is used only for the readiness probe of a never-ready Pod. */
    @Override
    public ExecResult exec(Container container, List<String> command, byte[] stdin) {
        var message = annotationMessage(String.join(" ", command));
        return new ExecResult(1, new byte[0], message.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String streamRejectionMessage() {
        return "this container is simulated: it has no process to connect to";
    }
}
