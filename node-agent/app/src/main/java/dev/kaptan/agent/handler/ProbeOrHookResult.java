package dev.kaptan.agent.handler;

/**
 * The result of a probe or lifecycle handler.
 *
 * @param warning whether the message of a success must be reported
 */
public record ProbeOrHookResult(boolean success, boolean warning, String message) {

    /** Upstream's limit on the probe output in an event. */
    static final int MAX_MESSAGE_LENGTH = 10 * 1024;

    public ProbeOrHookResult {
        message =
                message.length() <= MAX_MESSAGE_LENGTH
                        ? message
                        : message.substring(0, MAX_MESSAGE_LENGTH);
    }

    public ProbeOrHookResult(boolean success, String message) {
        this(success, false, message);
    }

    static ProbeOrHookResult successWithWarning(String message) {
        return new ProbeOrHookResult(true, true, message);
    }

    static ProbeOrHookResult success(String message) {
        return new ProbeOrHookResult(true, message);
    }

    static ProbeOrHookResult failure(String message) {
        return new ProbeOrHookResult(false, message);
    }
}
