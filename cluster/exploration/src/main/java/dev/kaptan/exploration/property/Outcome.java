package dev.kaptan.exploration.property;

import dev.kaptan.exploration.run.RunResult;

import java.util.function.BooleanSupplier;

/** The result of a {@link Check}. */
public sealed interface Outcome {

    Outcome PASSED = new Passed();

    record Passed() implements Outcome {}

    /** The check does not apply, or could not be carried out. */
    record Skipped(String reason) implements Outcome {}

    /**
     * @param title what the user or the cluster did, and what went wrong
     * @param symptom identifies the failure within its property, without values that may change
     * @param cause equal for failures that probably have the same cause, also across properties
     * @param stands false once later runs have shown the problem without a fault
     */
    record Failed(
            String title,
            String details,
            String symptom,
            String cause,
            RunResult run,
            BooleanSupplier stands)
            implements Outcome {

        Failed(String title, String details, String symptom, RunResult run) {
            this(title, details, symptom, symptom, run, () -> true);
        }

        Failed withCause(String other) {
            return new Failed(title, details, symptom, other, run, stands);
        }

        Failed standing(BooleanSupplier condition) {
            return new Failed(title, details, symptom, cause, run, condition);
        }
    }
}
