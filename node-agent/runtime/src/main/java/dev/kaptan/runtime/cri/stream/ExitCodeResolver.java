package dev.kaptan.runtime.cri.stream;

/** Finds the exit code of what a session was connected with. */
@FunctionalInterface
public interface ExitCodeResolver {

    /**
     * @param status of the connection, which has ended
     */
    int code(RemoteExitStatus status) throws InterruptedException;
}
