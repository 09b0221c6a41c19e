package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The engine of one exploration. Closing it has no effect. */
public interface ExplorationBackend extends Registration {

    /** The outcome of a run. */
    enum Result {
        PASSED,
        /** The write of the fault did not occur. */
        NOT_INJECTED,
        /** The first run without a fault has failed. */
        TEST_FAILS,
        /** A later run without a fault has ended differently. */
        NOT_DETERMINISTIC,
        FAULT_FAILS,
        /** Like {@link #FAULT_FAILS}, but a second run with the fault has passed. */
        FAULT_FAILS_SOMETIMES
    }

    /**
     * @param problem the failure's message or the differences; empty if there is no problem
     * @param cause what the test or the operator threw
     */
    record Outcome(Result result, String problem, @Nullable Throwable cause, String diagnostics) {}

    /** Runs the test without a fault until its outcome is known. */
    Outcome withoutFaults();

    /** Returns the faults that apply to the operator's writes, in order. */
    List<InjectionPoint> injectionPoints();

    /** Returns an even sample of at most {@code budget} of the {@link #injectionPoints()}. */
    List<InjectionPoint> injectionPoints(int budget);

    /**
     * Runs the test with one fault.
     *
     * @throws IllegalArgumentException if the ID is not that of a fault
     */
    Outcome inject(String id);
}
