package dev.kaptan.client.meta;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Says in Events and conditions why a request failed.
 *
 * <p>The client puts the request's address and the whole {@code Status} into the message of its
 * exception. Users need the server's own sentence, as upstream's components pass it on.
 */
public final class FailureMessage {

    private FailureMessage() {}

    /**
     * The server's message if it refused the request, else the exception's; where the client says
     * only that something happened, what did.
     */
    public static String of(Throwable failure) {
        var root = failure;
        for (@Nullable Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof KubernetesClientException refused
                    && refused.getStatus() != null
                    && refused.getStatus().getMessage() != null) {
                return refused.getStatus().getMessage();
            }
            root = each;
        }
        if (failure instanceof KubernetesClientException && root instanceof IOException) {
            return root.getMessage() == null ? root.getClass().getSimpleName() : root.getMessage();
        }
        return String.valueOf(failure.getMessage());
    }
}
