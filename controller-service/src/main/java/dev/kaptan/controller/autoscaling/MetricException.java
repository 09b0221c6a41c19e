package dev.kaptan.controller.autoscaling;

/**
 * Thrown when a metric is unavailable or invalid. The message is shown to the user and matches
 * upstream's.
 */
final class MetricException extends Exception {
    private static final long serialVersionUID = 1L;

    MetricException(String message) {
        super(message);
    }

    MetricException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the message, which is never null. */
    String text() {
        return String.valueOf(getMessage());
    }
}
