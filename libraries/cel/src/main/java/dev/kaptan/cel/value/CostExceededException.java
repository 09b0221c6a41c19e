package dev.kaptan.cel.value;

/**
 * Thrown when an evaluation exceeds its cost budget. Unlike {@link CelException}, it always aborts
 * the evaluation.
 */
public final class CostExceededException extends RuntimeException {

    public CostExceededException() {
        super("operation cancelled: actual cost limit exceeded", null, false, false);
    }
}
