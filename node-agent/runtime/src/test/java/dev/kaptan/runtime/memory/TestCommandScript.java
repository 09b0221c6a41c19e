package dev.kaptan.runtime.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.TestCommands;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Simulates the commands of the runtime contract. */
final class TestCommandScript implements ContainerScript {

    private static final Map<List<String>, SimulatedBehavior> BEHAVIOURS =
            Map.of(
                    TestCommands.FOREVER, SimulatedBehavior.runsForever(),
                    TestCommands.IGNORES_SIGTERM,
                            SimulatedBehavior.runsForever().ignoringStopSignal(),
                    TestCommands.EXITS_WITH_3, SimulatedBehavior.exits(3, Duration.ZERO),
                    TestCommands.COUNTS_TO_THREE,
                            SimulatedBehavior.exits(0, Duration.ZERO)
                                    .writing("one", "two", "three"),
                    TestCommands.WRITES_A_LONG_LINE,
                            SimulatedBehavior.exits(0, Duration.ZERO)
                                    .writing("first", TestCommands.LONG_LINE, "last"),
                    TestCommands.GREETS_THEN_WAITS,
                            SimulatedBehavior.runsForever().writing("hello"),
                    TestCommands.MISSING,
                            SimulatedBehavior.failsToStart(
                                    "no such file: " + TestCommands.MISSING.getFirst()));

    @Override
    public SimulatedBehavior behavior(ContainerSpec spec) {
        return BEHAVIOURS.get(spec.command());
    }

    @Override
    public ExecResult exec(Container container, List<String> command, byte[] stdin) {
        return command.getFirst().equals("cat")
                ? new ExecResult(0, stdin, new byte[0])
                : new ExecResult(7, "out\n".getBytes(UTF_8), "err\n".getBytes(UTF_8));
    }
}
