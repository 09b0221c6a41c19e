package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** An operator that runs under observation. Closing the run stops the operator. */
public interface OperatorRun extends Registration {

    /**
     * Waits until the cluster is quiet and in the expected state, or until the timeout.
     *
     * @param expected null to accept any state
     * @throws AssertionError if objects still change at the timeout, or a restart failed
     */
    FinalState settle(@Nullable FinalState expected);

    /** Returns the faults that apply to the operator's writes so far, in order. */
    List<InjectionPoint> injectionPoints();

    /** Returns whether the write of the run's fault has occurred. */
    boolean faultInjected();
}
