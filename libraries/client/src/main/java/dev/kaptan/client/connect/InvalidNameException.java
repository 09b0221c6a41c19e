package dev.kaptan.client.connect;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;

/**
 * Thrown when a name cannot be used in a URL path. No request was sent, and a retry would fail in
 * the same way.
 */
public final class InvalidNameException extends KubernetesClientException {

    private static final long serialVersionUID = 1L;
    private static final int SHOWN_CHARACTERS = 253;

    /** Creates an exception with the same message as client-go's. */
    InvalidNameException(String name, String reason) {
        super(
                new StatusBuilder()
                        .withStatus("Failure")
                        .withCode(HttpURLConnection.HTTP_BAD_REQUEST)
                        .withReason("BadRequest")
                        .withMessage(
                                "invalid resource name \"%s\": [%s]"
                                        .formatted(
                                                name.substring(
                                                        0,
                                                        Math.min(name.length(), SHOWN_CHARACTERS)),
                                                reason))
                        .build());
    }
}
