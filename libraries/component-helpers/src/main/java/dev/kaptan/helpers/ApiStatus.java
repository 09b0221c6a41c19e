package dev.kaptan.helpers;

import java.net.HttpURLConnection;

/** Classifies the status codes of the Kubernetes API. */
public final class ApiStatus {
    private static final int TOO_MANY_REQUESTS = 429;

    private ApiStatus() {}

    /**
     * Returns whether a failed request may succeed if it is repeated: after a conflict, throttling,
     * or a failure of the server or the network.
     *
     * @param code the HTTP status; 0 or negative if there was no response
     */
    public static boolean isTransient(int code) {
        return code < HttpURLConnection.HTTP_BAD_REQUEST
                || code >= HttpURLConnection.HTTP_INTERNAL_ERROR
                || code == HttpURLConnection.HTTP_CONFLICT
                || code == TOO_MANY_REQUESTS;
    }
}
