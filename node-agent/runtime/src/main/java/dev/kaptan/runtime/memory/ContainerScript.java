package dev.kaptan.runtime.memory;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** What containers and commands do; must be a pure function of its arguments. */
public interface ContainerScript {

    /** Asked once, when the container is created. */
    SimulatedBehavior behaviour(ContainerSpec spec);

    /**
     * A command in a running container.
     *
     * @param stdin all of its input
     */
    default ExecResult exec(Container container, List<String> command, byte[] stdin) {
        return new ExecResult(0, new byte[0], new byte[0]);
    }

    /**
     * The words with which clients are refused that want to run commands, attach or reach ports;
     * null if commands run. Probes are not refused.
     */
    default @Nullable String refusal() {
        return null;
    }

    /** Everything runs until it is stopped, every command succeeds. */
    static ContainerScript runningForever() {
        return spec -> SimulatedBehavior.runsForever();
    }
}
