package dev.kaptan.runtime.builtin;

/** What both programs tell the kernel about signals. */
final class SignalActions {

    static final int SIGINT = 2;
    static final int SIGTERM = 15;
    static final int SIGCHLD = 17;

    /** Of {@code rt_sigaction} and its like, in bytes. */
    static final int MASK_SIZE = 8;

    private static final long SIG_IGN = 1;
    private static final long SA_RESTORER = 0x04000000;

    private SignalActions() {}

    /** {@code struct sigaction}: handler, flags, restorer, mask. The kernel reaps children. */
    static Assembler ignored(Assembler program) {
        return program.data(SIG_IGN, 0L, 0L, 0L);
    }

    /** With a handler that never returns; x86-64 wants to know a way back all the same. */
    static Assembler handledAt(Assembler program, String label) {
        return program.pointer(label).data(SA_RESTORER).pointer(label).data(0L);
    }
}
