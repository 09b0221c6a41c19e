package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;

import java.io.IOException;
import java.time.Duration;

/**
 * Fetches discovery and OpenAPI documents from extension API servers. Implementations must be
 * thread-safe.
 */
@FunctionalInterface
public interface ExtensionServerInvoker {

    /** Fails every call; for an engine that runs without a gateway. */
    ExtensionServerInvoker NONE =
            (server, path, timeout) -> {
                throw new IOException("this server cannot call extension servers");
            };

    /** A server's response, with any status code. */
    record ExtensionResponse(int code, byte[] body) {

        boolean successful() {
            return code >= 200 && code < 300;
        }
    }

    /**
     * Fetches a JSON document as the API server's own user.
     *
     * @param path the path and query
     * @throws IOException if there is no response in time
     */
    ExtensionResponse get(ExtensionServer server, String path, Duration timeout)
            throws IOException, InterruptedException;
}
