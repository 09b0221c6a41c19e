package dev.kaptan.agent.worker;

/** Thrown when a container cannot be started; the worker records the failure and retries later. */
final class ContainerStartException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;
    private final String image;

    ContainerStartException(String reason, String message) {
        this(reason, message, "");
    }

    /** Creates the exception for an image that could not be pulled. */
    ContainerStartException(String reason, String message, String image) {
        super(message);
        this.reason = reason;
        this.image = image;
    }

    String image() {
        return image;
    }

    String reason() {
        return reason;
    }
}
