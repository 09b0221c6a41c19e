package dev.kaptan.agent.lookup;

import java.net.HttpURLConnection;

/**
 * Thrown when a request names a Pod or container that does not exist, is in the wrong state, or
 * whose state is not known yet.
 */
public final class PodOrContainerLookupException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    private PodOrContainerLookupException(int status, String message) {
        super(message);
        this.status = status;
    }

    public static PodOrContainerLookupException notFound(String message) {
        return new PodOrContainerLookupException(HttpURLConnection.HTTP_NOT_FOUND, message);
    }

    public static PodOrContainerLookupException badRequest(String message) {
        return new PodOrContainerLookupException(HttpURLConnection.HTTP_BAD_REQUEST, message);
    }

    public static PodOrContainerLookupException forbidden(String message) {
        return new PodOrContainerLookupException(HttpURLConnection.HTTP_FORBIDDEN, message);
    }

    /** Returns a 503 error, for when the agent does not know yet whether the target exists. */
    public static PodOrContainerLookupException unavailable(String message) {
        return new PodOrContainerLookupException(HttpURLConnection.HTTP_UNAVAILABLE, message);
    }

    /** Returns the HTTP status code. */
    public int status() {
        return status;
    }
}
