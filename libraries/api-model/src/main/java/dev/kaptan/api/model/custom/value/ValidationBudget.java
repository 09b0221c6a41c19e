package dev.kaptan.api.model.custom.value;

/**
 * Limits the work of one validation. Even a small schema and a small object can need a huge number
 * of steps, and one object must not delay all others. Not thread-safe.
 */
final class ValidationBudget {

    static final String EXCEEDED_MESSAGE =
            "the object and its schema are too large to be checked: make the object smaller, or its"
                    + " schema simpler";

    /** About one second of work. A typical object takes a few thousand steps. */
    private static final long MAX_STEPS = 10_000_000;

    private long remaining = MAX_STEPS;

    /**
     * Spends steps. Returns false if the budget is exhausted, in which case the caller must skip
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
