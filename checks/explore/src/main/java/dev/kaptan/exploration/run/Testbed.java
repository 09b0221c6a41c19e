package dev.kaptan.exploration.run;

import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.exploration.judge.RunPlan;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.plugin.authentication.User;

/** The cluster of one run, set up for an operator that has not started yet. */
public interface Testbed extends AutoCloseable {

    TestCluster cluster();

    /** Returns the identity of the operator. */
    User operatorUser();

    /** Returns an instance of the operator that will connect as the given caller. */
    OperatorInstance newOperator(Caller caller);

    /**
     * Runs the user's own test.
     *
     * @param healthCheck throws if the test should be given up
     * @throws Throwable if the test fails
     */
    void test(Runnable healthCheck) throws Throwable;

    /**
     * Returns what helps to understand the run, such as the operator's last output.
     *
     * @param failed whether the run has ended with a problem
     */
    String diagnostics(RunPlan.Key run, boolean failed);

    @Override
    void close();
}
