package dev.kaptan.fault;

/**
 * A fault that is in effect. It ends when it is closed, with the test method that injected it, or
 * else with the cluster.
 */
public interface InjectedFault extends AutoCloseable {

    /**
     * Counts the fault's hits. Assert on it to make sure that a test exercised its fault.
     *
     * @return the number of requests or watches that the fault has affected
     */
    int hits();

    /** Ends the fault. Further calls have no effect. */
    @Override
    void close();
}
