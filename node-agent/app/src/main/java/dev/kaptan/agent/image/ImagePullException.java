package dev.kaptan.agent.image;

/** There is no image to start a container from. */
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

    /** The waiting reason that users see. */
    public String reason() {
        return reason;
    }
}
