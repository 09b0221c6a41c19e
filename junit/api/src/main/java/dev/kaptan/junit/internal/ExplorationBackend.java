package dev.kaptan.junit.internal;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The engine of one exploration. Closing it has no effect. Thread-safe. */
public interface ExplorationBackend extends Registration {

    /** How a check has ended. */
    enum Result {
        PASSED,
        /** It does not apply, the time is up, or its problem is accepted or may be by design. */
        ABORTED,
        FAILED
    }

    /**
     * @param message empty if it has passed
     * @param replay the ID that repeats the check; empty if there is none
     * @param cause what the test or the operator threw
     */
    record Outcome(
            Result result,
            String message,
            String replay,
            @Nullable Throwable cause,
            String diagnostics) {}

    /**
     * Checks that may run in any order, and concurrently.
     *
     * @param leftOut says which further ones do not run; empty if all do
     */
    record Checks(List<String> ids, String leftOut) {}

    /**
     * Runs the samples or the test without a fault. It is aborted if the checks can run, but none
     * will pass.
     */
    Outcome firstRun();

    /** Returns the IDs of all properties, in the order in which they are checked. */
    List<String> properties();

    /**
     * Returns the selected checks of a property. It waits for those that have begun, if the
     * property is judged by them.
     *
     * @throws IllegalArgumentException if the check to replay does not exist
     */
    Checks checks(String property);

    /** Runs a check that {@link #checks} has returned. */
    Outcome run(String id);
}
