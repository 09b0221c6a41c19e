package dev.kaptan.exploration.property;

import dev.kaptan.exploration.judge.RunResult;

import java.util.Set;

/** The result of a {@link Check}. */
public sealed interface Outcome {
    Outcome PASSED = new Passed();

    record Passed() implements Outcome {}

    /** The check does not apply, or could not be carried out. */
    record Skipped(String reason) implements Outcome {}

    /** The check has not passed, but the operator may behave so by design. */
    record Noted(String text) implements Outcome {}

    /**
     * @param title what the user or the cluster did, and what went wrong
     * @param symptom identifies the failure within its property, without values that may change
     * @param causes failures that share one probably have the same cause, also across properties
     */
    record Failed(String title, String details, String symptom, Set<String> causes, RunResult run)
            implements Outcome {}
}
