package dev.kaptan.standalone.platform;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.util.List;

/** Implements the POSIX operations by calling the C library. */
abstract class PosixPlatform implements Platform {

    private static final int LOWEST_PRIORITY = 19;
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
        call("setsid");
    }

    @Override
    public void lowerPriority() {
        call("nice", LOWEST_PRIORITY);
    }

    @Override
    public Scope createPrivateFiles() {
        int previous = call("umask", NO_GROUP_OR_OTHERS) & ALL_PERMISSIONS;
        return () -> call("umask", previous);
    }

    @Override
    public void replaceProcess(List<String> command) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var arguments = arena.allocate(ValueLayout.ADDRESS, command.size() + 1);
            for (int i = 0; i < command.size(); i++) {
                arguments.setAtIndex(ValueLayout.ADDRESS, i, arena.allocateFrom(command.get(i)));
            }
            call("execv", arena.allocateFrom(command.getFirst()), arguments);
        }
        throw new IOException("cannot execute " + command.getFirst());
    }

    @Override
    public void setSuspended(ProcessHandle process, boolean suspended) throws IOException {
        if (call("kill", Math.toIntExact(process.pid()), suspended ? stopSignal : continueSignal)
                != 0) {
            throw new IOException(
                    "process " + process.pid() + " has exited or belongs to another user");
        }
    }

    /** Calls a C library function that takes integers or pointers and returns an integer. */
    private static int call(String function, Object... arguments) {
        var linker = Linker.nativeLinker();
        var layouts = new MemoryLayout[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            layouts[i] =
                    arguments[i] instanceof Integer ? ValueLayout.JAVA_INT : ValueLayout.ADDRESS;
        }
        var handle =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow(function),
                        FunctionDescriptor.of(ValueLayout.JAVA_INT, layouts));
        try {
            return (Integer) handle.invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw new IllegalStateException("the call of " + function + " failed", e);
        }
    }
}
