package dev.kaptan.runtime;

import java.util.List;

/**
 * The commands that the contract's containers run; implementations without a shell simulate them.
 */
public final class TestCommands {

    public static final List<String> FOREVER =
            List.of("sh", "-c", "trap 'exit 0' TERM; while true; do sleep 10 & wait $!; done");

    /** The first process of a container ignores signals that it has no handler for. */
    public static final List<String> IGNORES_SIGTERM = List.of("sleep", "3600");

    public static final List<String> EXITS_WITH_3 = List.of("sh", "-c", "exit 3");

    public static final List<String> COUNTS_TO_THREE =
            List.of("sh", "-c", "echo one; echo two; echo three");

    /** Its second line exceeds the 16 KiB that engines log as one message. */
    public static final List<String> WRITES_A_LONG_LINE =
            List.of(
                    "sh",
                    "-c",
                    "echo first; head -c 40000 /dev/zero | tr '\\0' A; echo; echo last");

    public static final String LONG_LINE = "A".repeat(40000);

    public static final List<String> GREETS_THEN_WAITS =
            List.of(
                    "sh",
                    "-c",
                    "trap 'exit 0' TERM; echo hello; while true; do sleep 10 & wait $!; done");

    public static final List<String> MISSING = List.of("/no/such/program");

    private TestCommands() {}
}
