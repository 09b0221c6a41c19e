package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

/** The operator and the test of one run of an exploration. Closing it closes the run's cluster. */
public interface ExploredTest extends Registration {

    /** Returns the result of {@link ClusterBackend#forExploration} for the run's cluster. */
    ExploredCluster cluster();

    /**
     * Starts an instance of the operator, and returns the action that stops it.
     *
     * @throws IllegalStateException if it does not start
     */
    Registration startOperator(String url);

    void test() throws Throwable;

    /**
     * Describes the cluster after a failure.
     *
     * @param fault the ID of the fault that was injected, if any
     */
    String diagnostics(@Nullable String fault);

    /** Starts the cluster of a run, and sets it up. */
    @FunctionalInterface
    interface Factory {
        ExploredTest start();
    }

    /** A cluster as the runtime knows it. */
    interface ExploredCluster {}
}
