package dev.kaptan.agent.handler;

/** The result of a probe or lifecycle handler. */
public record HandlerResult(boolean success, String message) {

    /** Upstream's limit on the probe output in an event. */
    private static final int MAX_MESSAGE_LENGTH = 10 * 1024;

    public HandlerResult {
        message =
                message.length() <= MAX_MESSAGE_LENGTH
                        ? message
                        : message.substring(0, MAX_MESSAGE_LENGTH);
    }

    static HandlerResult success(String message) {
        return new HandlerResult(true, message);
    }

    static HandlerResult failure(String message) {
        return new HandlerResult(false, message);
    }
}
