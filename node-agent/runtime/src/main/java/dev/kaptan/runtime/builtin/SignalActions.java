package dev.kaptan.runtime.builtin;

/** Signal numbers and {@code sigaction} structures for the built-in programs. */
final class SignalActions {

    static final int SIGINT = 2;
    static final int SIGTERM = 15;
    static final int SIGCHLD = 17;

    /** The size of the signal mask for {@code rt_sigaction} and related calls, in bytes. */
    static final int MASK_SIZE = 8;

    private static final long SIG_IGN = 1;
    private static final long SA_RESTORER = 0x04000000;

    private SignalActions() {}

    /**
     * Emits a {@code struct sigaction} that ignores the signal. For SIGCHLD, the kernel then reaps
     * children.
     */
    static Assembler ignored(Assembler program) {
        return program.data(SIG_IGN, 0L, 0L, 0L);
    }

    /**
     * Emits a {@code struct sigaction} whose handler is at the label. The handler never returns,
     * but x86-64 still requires {@code sa_restorer} to be set.
     */
    static Assembler handledAt(Assembler program, String label) {
        return program.pointer(label).data(SA_RESTORER).pointer(label).data(0L);
    }
}
