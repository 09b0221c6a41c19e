package dev.kaptan.agent.handler;

/** The result of a probe or lifecycle handler. */
public record ProbeOrHookResult(Outcome outcome, String message) {

    /** Upstream's limit on the probe output in an event. */
    static final int MAX_MESSAGE_LENGTH = 10 * 1024;

    public enum Outcome {
        SUCCESS,
        /** A success whose message must be reported. */
        WARNING,
        FAILURE,
        /** The handler could not be run, which says nothing about the container. */
        ERROR
    }

    public ProbeOrHookResult {
        message =
                message.length() <= MAX_MESSAGE_LENGTH
                        ? message
                        : message.substring(0, MAX_MESSAGE_LENGTH);
    }

    public boolean success() {
        return outcome == Outcome.SUCCESS || outcome == Outcome.WARNING;
    }

    static ProbeOrHookResult successWithWarning(String message) {
        return new ProbeOrHookResult(Outcome.WARNING, message);
    }

    public static ProbeOrHookResult success(String message) {
        return new ProbeOrHookResult(Outcome.SUCCESS, message);
    }

    public static ProbeOrHookResult failure(String message) {
        return new ProbeOrHookResult(Outcome.FAILURE, message);
    }

    static ProbeOrHookResult error(RuntimeException cause) {
        return new ProbeOrHookResult(Outcome.ERROR, String.valueOf(cause.getMessage()));
    }
}
