package dev.kaptan.runtime.cri.stream;

/** Determines the exit code of the process behind a session. */
@FunctionalInterface
public interface ExitCodeResolver {

    /**
     * @param status the final status of the connection
     */
    int code(RemoteExitStatus status) throws InterruptedException;
}
