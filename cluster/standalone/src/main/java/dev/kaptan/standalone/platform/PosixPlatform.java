package dev.kaptan.standalone.platform;

import dev.kaptan.linux.CFunction;

import java.io.IOException;
import java.util.List;

/** Implements the POSIX operations by calling the C library. */
abstract class PosixPlatform implements Platform {

    static final int LOWEST_PRIORITY = 19;
    private static final int NO_GROUP_OR_OTHERS = 0077;
    private static final int ALL_PERMISSIONS = 0777;

    /** The number of {@code SIGSTOP}, which differs between operating systems. */
    private final int stopSignal;

    private final int continueSignal;

    PosixPlatform(int stopSignal, int continueSignal) {
        this.stopSignal = stopSignal;
        this.continueSignal = continueSignal;
    }

    @Override
    public void detach() {
        CFunction.SETSID.call();
    }

    @Override
    public void lowerPriority() {
        CFunction.NICE.call(LOWEST_PRIORITY);
    }

    @Override
    public Scope createPrivateFiles() {
        long previous = CFunction.UMASK.call(NO_GROUP_OR_OTHERS) & ALL_PERMISSIONS;
        return () -> CFunction.UMASK.call(previous);
    }

    @Override
    public void replaceProcess(List<String> command) throws IOException {
        CFunction.EXECV.call(command.getFirst(), command.toArray(String[]::new));
        throw new IOException("cannot execute " + command.getFirst());
    }

    @Override
    public void setSuspended(ProcessHandle process, boolean suspended) throws IOException {
        if (CFunction.KILL.call(process.pid(), suspended ? stopSignal : continueSignal) != 0) {
            throw new IOException(
                    "process " + process.pid() + " has exited or belongs to another user");
        }
    }
}
