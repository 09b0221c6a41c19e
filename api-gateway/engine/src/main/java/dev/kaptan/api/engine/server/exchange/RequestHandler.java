package dev.kaptan.api.engine.server.exchange;

import java.io.IOException;

/** Responds to requests. A transport calls it on a thread that may block. */
@FunctionalInterface
public interface RequestHandler {

    /**
     * Writes the response. The transport sends what remains in the buffer.
     *
     * @throws IOException to abort the response, as a lost connection would
     */
    void handle(Exchange exchange) throws IOException;
}
