package dev.kaptan.api.model.custom.value;

/**
 * Limits the CPU work of validating one object, because even a small schema and object can need a
 * huge number of steps. Not thread-safe.
 */
final class ValidationBudget {

    static final String EXCEEDED_MESSAGE =
            "the object and its schema are too large to be checked: make the object smaller, or its"
                    + " schema simpler";

    /** About one second of work. A typical object takes a few thousand steps. */
    private static final long MAX_STEPS = 10_000_000;

    private long remaining = MAX_STEPS;

    /**
     * Deducts steps from the budget. Returns false if it is exhausted; the caller must then skip
     * the work.
     */
    boolean spend(long steps) {
        remaining = steps > remaining ? -1 : remaining - steps;
        return remaining >= 0;
    }

    boolean isExhausted() {
        return remaining < 0;
    }
}
