package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Forwards a client's request body to a backend in the background, because the backend may respond
 * early. It must be closed before the request ends.
 */
final class RequestBodyForwarder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestBodyForwarder.class);
    private static final int BUFFER_BYTES = 16 * 1024;

    private final BackendConnection node;
    private final Thread copying;

    private RequestBodyForwarder(BackendConnection node, Thread copying) {
        this.node = node;
        this.copying = copying;
    }

    /** Returns whether the request body has no known length and must be sent chunked. */
    static boolean isChunked(Exchange exchange) {
        return exchange.header("Content-Length") == null
                && exchange.header("Transfer-Encoding") != null;
    }

    static RequestBodyForwarder start(Exchange exchange, BackendConnection node)
            throws IOException {
        var in = exchange.in();
        var out = node.out();
        boolean chunked = isChunked(exchange);
        var copying =
                Thread.ofVirtual()
                        .name("proxy-body")
                        .start(() -> {
                            try {
                                copy(in, out, chunked);
                            } catch (IOException e) {
                                LOG.debug("A request body was only partially forwarded", e);
                            }
                        });
        return new RequestBodyForwarder(node, copying);
    }

    private static void copy(InputStream in, OutputStream out, boolean chunked) throws IOException {
        var buffer = new byte[BUFFER_BYTES];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            if (read > 0) {
                if (chunked) {
                    out.write(ascii(Integer.toHexString(read) + "\r\n"));
                }
                out.write(buffer, 0, read);
                if (chunked) {
                    out.write(ascii("\r\n"));
                }
                out.flush();
            }
        }
        if (chunked) {
            out.write(ascii("0\r\n\r\n"));
            out.flush();
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Stops forwarding and closes the backend connection, because a backend that has responded may
     * not read the rest of the body.
     */
    @Override
    public void close() {
        node.close();
        copying.interrupt();
        try {
            copying.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
