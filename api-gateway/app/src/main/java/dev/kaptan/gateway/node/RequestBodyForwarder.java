package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Forwards a client's request body to a backend in the background, because the backend may respond
 * early. It must be closed before the request ends.
 */
final class RequestBodyForwarder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RequestBodyForwarder.class);
    private static final int BUFFER_BYTES = 16 * 1024;

    private static final Duration READ_TIMEOUT = Duration.ofMillis(500);

    private final Exchange exchange;
    private final BackendConnection node;
    private final Thread copying;
    private volatile boolean backendFailed;

    private RequestBodyForwarder(Exchange exchange, BackendConnection node) throws IOException {
        this.exchange = exchange;
        this.node = node;
        var in = exchange.in();
        var out = node.out();
        boolean chunked = isChunked(exchange);
        copying =
                Thread.ofVirtual()
                        .name("proxy-body")
                        .unstarted(() -> {
                            try {
                                copy(in, out, chunked);
                            } catch (IOException e) {
                                LOG.debug("A request body was only partially forwarded", e);
                            }
                        });
    }

    /** Returns whether the request body has no known length and must be sent chunked. */
    static boolean isChunked(Exchange exchange) {
        return exchange.header("Content-Length") == null
                && exchange.header("Transfer-Encoding") != null;
    }

    static RequestBodyForwarder start(Exchange exchange, BackendConnection node)
            throws IOException {
        var forwarder = new RequestBodyForwarder(exchange, node);
        forwarder.copying.start();
        return forwarder;
    }

    private void copy(InputStream in, OutputStream out, boolean chunked) throws IOException {
        var buffer = new byte[BUFFER_BYTES];
        for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
            if (read > 0) {
                try {
                    write(out, buffer, read, chunked);
                } catch (IOException e) {
                    backendFailed = true;
                    throw e;
                }
            }
        }
        if (chunked) {
            out.write(ascii("0\r\n\r\n"));
            out.flush();
        }
    }

    private static void write(OutputStream out, byte[] buffer, int length, boolean chunked)
            throws IOException {
        if (chunked) {
            out.write(ascii(Integer.toHexString(length) + "\r\n"));
        }
        out.write(buffer, 0, length);
        if (chunked) {
            out.write(ascii("\r\n"));
        }
        out.flush();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Stops forwarding and closes the backend connection, because a backend that has responded may
     * not read the rest of the body. The transport discards that rest, unless the client has
     * paused: an interrupted read fails the body.
     */
    @Override
    public void close() throws IOException {
        node.close();
        try {
            if (!copying.join(READ_TIMEOUT)) {
                copying.interrupt();
                copying.join();
            } else if (backendFailed) {
                exchange.abandonBody();
            }
        } catch (InterruptedException e) {
            copying.interrupt();
            Thread.currentThread().interrupt();
        }
    }
}
