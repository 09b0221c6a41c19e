package dev.kaptan.agent.handler;

/** How a handler ended. */
public record HandlerResult(boolean success, String message) {

    /** Upstream's limit of what a probe's event shows. */
    private static final int LONGEST = 10 * 1024;

    public HandlerResult {
        message = message.length() <= LONGEST ? message : message.substring(0, LONGEST);
    }

    static HandlerResult success(String message) {
        return new HandlerResult(true, message);
    }

    static HandlerResult failure(String message) {
        return new HandlerResult(false, message);
    }
}
