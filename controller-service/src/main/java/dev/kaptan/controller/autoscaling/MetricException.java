package dev.kaptan.controller.autoscaling;

/** A metric cannot be had or makes no sense. The message is for the user, in upstream's words. */
final class MetricException extends Exception {
    private static final long serialVersionUID = 1L;

    MetricException(String message) {
        super(message);
    }

    MetricException(String message, Throwable cause) {
        super(message, cause);
    }

    /** The message, which is never null. */
    String text() {
        return String.valueOf(getMessage());
    }
}
