package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.ExtensionServer;

import java.io.IOException;
import java.time.Duration;

/** Asks extension servers about themselves. Implementations are safe for many threads. */
@FunctionalInterface
public interface ExtensionServerInvoker {

    /** Where nothing can be called: an engine without a gateway around it. */
    ExtensionServerInvoker NONE =
            (server, path, timeout) -> {
                throw new IOException("this server calls no others");
            };

    /** What a server said, whatever it was. */
    record ExtensionResponse(int code, byte[] body) {

        boolean successful() {
            return code >= 200 && code < 300;
        }
    }

    /**
     * Gets a JSON document, as the API server itself.
     *
     * @param path with its query
     * @throws IOException where there is no answer in time
     */
    ExtensionResponse get(ExtensionServer server, String path, Duration timeout)
            throws IOException, InterruptedException;
}
