package dev.kaptan.standalone.supervisor;

import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's processes.
 *
 * @param process the cluster's JVM, or null while there is none
 */
public record ClusterState(
        Phase phase,
        @Nullable ProcessHandle process,
        ClusterProcessRole role,
        RestartHistory restarts) {

    /** The phase of the cluster's life cycle. */
    public enum Phase {
        STOPPED,
        STARTING,
        RUNNING,
        PAUSED,
        /** The supervisor has been told to stop, and the cluster may still respond. */
        STOPPING,
        /** The cluster crashed, and its supervisor has not brought it back yet. */
        RESTARTING
    }

    public boolean isStopped() {
        return phase == Phase.STOPPED;
    }

    /** Returns whether the cluster is between a crash and its restart, or about to exit. */
    public boolean isExiting() {
        return phase == Phase.RESTARTING || phase == Phase.STOPPING;
    }

    /** Returns the pid for messages, such as "pid 42". */
    public String describeProcess() {
        return process == null ? "starting" : "pid " + process.pid();
    }
}
