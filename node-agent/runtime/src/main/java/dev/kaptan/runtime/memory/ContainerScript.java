package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Defines the behavior of simulated containers and commands; must be a pure function of its
 * arguments.
 */
public interface ContainerScript {

    /** Called once, when the container is created. */
    SimulatedBehavior behavior(ContainerSpec spec);

    /**
     * Runs a command in a running container.
     *
     * @param stdin its complete input
     */
    default ExecResult exec(Container container, List<String> command, byte[] stdin) {
        return new ExecResult(0, new byte[0], new byte[0]);
    }

    /**
     * Returns the error message for exec, attach and port-forward requests, or null to allow them.
     * Exec probes are always allowed.
     */
    default @Nullable String streamRejectionMessage() {
        return null;
    }

    /**
     * Returns a script in which every container runs until it is stopped and every command
     * succeeds.
     */
    static ContainerScript runningForever() {
        return spec -> SimulatedBehavior.runsForever();
    }
}
