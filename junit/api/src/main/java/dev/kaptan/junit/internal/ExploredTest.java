package dev.kaptan.junit.internal;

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
     * @param run distinguishes the run in the name of a file
     */
    String diagnostics(String run);

    /** Starts the cluster of a run, and sets it up. */
    @FunctionalInterface
    interface Factory {
        ExploredTest start();
    }

    /** A cluster as the runtime knows it. */
    interface ExploredCluster {}
}
