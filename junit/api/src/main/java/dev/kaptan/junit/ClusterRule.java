package dev.kaptan.junit;

/**
 * A container behavior or route that is in effect. It ends when it is closed, with the test method
 * that created it, or else with the cluster.
 */
public interface ClusterRule extends AutoCloseable {

    /** Ends the rule. Further calls have no effect. */
    @Override
    void close();
}
