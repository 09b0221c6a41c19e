package dev.kaptan.junit;

/** A fault that is in effect. */
public interface InjectedFault extends ClusterRule {

    /**
     * Counts the fault's hits. Assert on it to make sure that a test exercised its fault.
     *
     * @return the number of requests or watches that the fault has affected
     */
    int hits();
}
