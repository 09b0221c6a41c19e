package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;

import java.io.IOException;
import java.io.InputStream;

/** Streams a backend's response body to the client. */
final class ResponseBodyCopier {
    private static final int BUFFER_BYTES = 32 * 1024;

    private ResponseBodyCopier() {}

    /** Sends the headers that are already set, then each chunk of the body as it arrives. */
    static void copy(InputStream body, Exchange exchange) throws IOException {
        exchange.out().flush();
        var out = exchange.out();
        var buffer = new byte[BUFFER_BYTES];
        for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
            out.write(buffer, 0, read);
            out.flush();
        }
    }
}
