package dev.kaptan.network.http;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;

/**
 * Selects the backend of a connection or UDP flow that the proxy relays unread. Must be thread-safe
 * and must not block.
 */
@FunctionalInterface
public interface StreamRouter {
    /**
     * Returns the backend, or null if there is none.
     *
     * @param serverName the name from the TLS handshake in lower case, or else empty
     */
    @Nullable ServiceBackend route(String serverName, InetAddress client);

    /** Returns whether the UDP flows that {@link #route} sent to a backend may go on. */
    default boolean keeps(ServiceBackend backend) {
        return true;
    }
}
