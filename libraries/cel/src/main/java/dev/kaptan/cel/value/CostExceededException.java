package dev.kaptan.cel.value;

/** An evaluation was stopped because it cost too much. No operator of the language absorbs it. */
public final class CostExceededException extends RuntimeException {

    public CostExceededException() {
        super("operation cancelled: actual cost limit exceeded", null, false, false);
    }
}
