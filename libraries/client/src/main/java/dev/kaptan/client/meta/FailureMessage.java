package dev.kaptan.client.meta;

import dev.kaptan.service.FileErrors;
import dev.kaptan.service.RootCause;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

import javax.net.ssl.SSLHandshakeException;

/**
 * Extracts the reason for a failed request, for use in Events and conditions.
 *
 * <p>fabric8's exception messages include the request URL and the whole {@code Status}. Users only
 * need the server's message, which is what upstream components report.
 */
public final class FailureMessage {

    private static final Logger LOG = LoggerFactory.getLogger(FailureMessage.class);

    private FailureMessage() {}

    /** Parses the body of an error response; null if it is none, as from a node's proxy. */
    public static @Nullable Status status(KubernetesClient client, String body) {
        try {
            return client.getKubernetesSerialization().unmarshal(body, Status.class);
        } catch (RuntimeException e) {
            LOG.debug("an error response is not a Status", e);
            return null;
        }
    }

    /**
     * Returns the server's message for a rejected request, the root cause's message for an I/O
     * failure in fabric8, and otherwise the exception's own message, with the reason for a file
     * error.
     */
    public static String of(Throwable failure) {
        for (@Nullable Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof KubernetesClientException rejected
                    && rejected.getStatus() != null
                    && rejected.getStatus().getMessage() != null) {
                return rejected.getStatus().getMessage();
            }
        }
        if (failure instanceof KubernetesClientException request
                && (isUnanswered(request) || isUntrusted(request))) {
            return RootCause.message(failure);
        }
        return FileErrors.message(failure);
    }

    /** Returns whether a request got no response, because its connection failed or timed out. */
    public static boolean isUnanswered(KubernetesClientException failure) {
        var root = RootCause.of(failure);
        return (root instanceof IOException || root instanceof TimeoutException)
                && !isUntrusted(failure);
    }

    /**
     * Returns whether one side has rejected the other in the TLS handshake, which no retry fixes.
     */
    public static boolean isUntrusted(KubernetesClientException failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(each ->
                        each instanceof SSLHandshakeException
                                || each instanceof GeneralSecurityException);
    }

    /**
     * Returns whether a create was rejected because its namespace is being deleted, which
     * controllers do not report.
     */
    public static boolean isNamespaceTerminating(RuntimeException failure) {
        return failure instanceof KubernetesClientException rejected
                && rejected.getStatus() != null
                && rejected.getStatus().getDetails() != null
                && rejected.getStatus().getDetails().getCauses().stream()
                        .anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()));
    }
}
