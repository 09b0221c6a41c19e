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

/** Does what the commands of a {@link SimulatedPod} say. */
public final class SimulatedContainerScript implements ContainerScript {

    private static final String LOG =
            "This container is simulated: nothing runs in it, so it has no output of its own.";

    @Override
    public SimulatedBehavior behaviour(ContainerSpec spec) {
        var command = spec.command();
        var outcome = command == null ? SimulatedPodOutcome.READY.text() : String.join(" ", command);
        return behaviour(outcome).writing(LOG);
    }

    private static SimulatedBehavior behaviour(String outcome) {
        try {
            return switch (SimulatedPodOutcome.of(outcome)) {
                case READY, NEVER_READY -> SimulatedBehavior.runsForever();
                case SUCCEEDS -> SimulatedBehavior.exits(0, Duration.ZERO);
                case FAILS -> SimulatedBehavior.exits(1, Duration.ZERO);
                case NEVER_STARTS -> SimulatedBehavior.failsToStart(asked(outcome));
            };
        } catch (IllegalArgumentException unknown) {
            return SimulatedBehavior.failsToStart(String.valueOf(unknown.getMessage()));
        }
    }

    private static String asked(String outcome) {
        return "the annotation %s says %s".formatted(SimulatedPodOutcome.ANNOTATION, outcome);
    }

    /** Only a probe that shall fail runs a command. */
    @Override
    public ExecResult exec(Container container, List<String> command, byte[] stdin) {
        var words = asked(String.join(" ", command));
        return new ExecResult(1, new byte[0], words.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String refusal() {
        return "this container is simulated: there is nothing in it to connect with";
    }
}
