package dev.kaptan.service.inprocess;

import java.io.IOException;
import java.util.function.Consumer;

/** An API server in this process. */
@FunctionalInterface
public interface InProcessServer {

    /**
     * Serves a request, and may block until its response has ended.
     *
     * @param client receives the response once, as soon as it begins; must not block
     * @throws IOException if there is no response, as when a connection is lost
     */
    void serve(InProcessRequest request, Consumer<InProcessResponse> client)
            throws IOException, InterruptedException;
}
