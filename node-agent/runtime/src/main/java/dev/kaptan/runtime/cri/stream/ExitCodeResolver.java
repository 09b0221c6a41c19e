package dev.kaptan.runtime.cri.stream;

/** Determines the exit code of an exec or attach session's process. */
@FunctionalInterface
public interface ExitCodeResolver {

    /**
     * Returns the exit code, given the status that the streaming server sent when the session
     * ended.
     */
    int code(RemoteExitStatus status) throws InterruptedException;
}
