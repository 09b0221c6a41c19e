package dev.kaptan.api.model.custom.value;

/**
 * Bounds the work of one check. A small schema and a small object can ask for a great many steps
 * together, and one object must not hold up all others. Not thread-safe.
 */
final class ValidationBudget {

    static final String TOO_MUCH =
            "the object and its schema are too large to be checked: make the object smaller, or its"
                    + " schema simpler";

    /** A second or so; an ordinary object takes some thousands. */
    private static final long MOST_STEPS = 10_000_000;

    private long left = MOST_STEPS;

    /** False where nothing is left, and what was asked for must not be done. */
    boolean spend(long steps) {
        left = steps > left ? -1 : left - steps;
        return left >= 0;
    }

    boolean exhausted() {
        return left < 0;
    }
}
