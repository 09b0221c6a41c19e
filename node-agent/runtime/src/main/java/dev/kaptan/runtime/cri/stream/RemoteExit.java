package dev.kaptan.runtime.cri.stream;

/** Finds the exit code of what a session was connected with. */
@FunctionalInterface
public interface RemoteExit {

    /**
     * @param status of the connection, which has ended
     */
    int code(RemoteStatus status) throws InterruptedException;
}
