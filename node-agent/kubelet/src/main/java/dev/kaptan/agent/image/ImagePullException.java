package dev.kaptan.agent.image;

/** Thrown when the image of a container is not available. */
public final class ImagePullException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String reason;

    private ImagePullException(String reason, String message) {
        super(message);
        this.reason = reason;
    }

    public static ImagePullException of(String reason, String message) {
        return new ImagePullException(reason, message);
    }

    /** Returns the waiting reason for the container status. */
    public String reason() {
        return reason;
    }
}
