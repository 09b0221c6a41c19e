package dev.kaptan.cel.value;

/** Thrown when an evaluation exceeds its cost budget. No CEL operator absorbs it. */
public final class CostExceededException extends RuntimeException {

    public CostExceededException() {
        super("operation cancelled: actual cost limit exceeded", null, false, false);
    }
}
