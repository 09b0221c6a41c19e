package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.ContainerStartFailure;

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

    /**
     * Returns whether retries get further apart. As upstream, they do not if the cause is outside
     * the container, such as a missing Secret.
     */
    boolean backsOff() {
        return reason.equals(ContainerStartFailure.IMAGE_PULL);
    }
}
