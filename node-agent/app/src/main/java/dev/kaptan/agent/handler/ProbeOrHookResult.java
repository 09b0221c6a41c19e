package dev.kaptan.agent.handler;

/** The result of a probe or lifecycle handler. */
public record ProbeOrHookResult(boolean success, String message) {

    /** Upstream's limit on the probe output in an event. */
    private static final int MAX_MESSAGE_LENGTH = 10 * 1024;

    public ProbeOrHookResult {
        message =
                message.length() <= MAX_MESSAGE_LENGTH
                        ? message
                        : message.substring(0, MAX_MESSAGE_LENGTH);
    }

    static ProbeOrHookResult success(String message) {
        return new ProbeOrHookResult(true, message);
    }

    static ProbeOrHookResult failure(String message) {
        return new ProbeOrHookResult(false, message);
    }
}
