package dev.kaptan.runtime.builtin;

import static dev.kaptan.runtime.builtin.SignalActions.MASK_SIZE;
import static dev.kaptan.runtime.builtin.SystemCallArgument.address;
import static dev.kaptan.runtime.builtin.SystemCallArgument.value;

/**
 * Generates the init process of every sandbox. The process ignores SIGCHLD, so that the kernel
 * reaps its children. It exits with 0 on SIGINT or SIGTERM. It blocks and waits for those signals,
 * because PID 1 does not receive signals that have no handler.
 */
final class PauseProgram {

    /** The signal mask for SIGINT and SIGTERM; signal n is bit n - 1. */
    private static final long TERMINATION_SIGNALS =
            1L << SignalActions.SIGINT - 1 | 1L << SignalActions.SIGTERM - 1;

    private PauseProgram() {}

    static void write(Assembler program) {
        program.call(
                        SystemCall.RT_SIGACTION,
                        value(SignalActions.SIGCHLD),
                        address("ignored"),
                        value(0),
                        value(MASK_SIZE))
                .call(
                        SystemCall.RT_SIGPROCMASK,
                        value(0),
                        address("ending"),
                        value(0),
                        value(MASK_SIZE))
                .label("wait")
                .call(
                        SystemCall.RT_SIGTIMEDWAIT,
                        address("ending"),
                        value(0),
                        value(0),
                        value(MASK_SIZE))
                .jumpIfNegative("wait")
                .call(SystemCall.EXIT_GROUP, value(0));
        SignalActions.ignored(program.label("ignored"));
        program.label("ending").data(TERMINATION_SIGNALS);
    }
}
