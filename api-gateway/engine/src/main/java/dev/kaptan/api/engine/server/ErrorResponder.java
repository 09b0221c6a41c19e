package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.net.HttpURLConnection;

/** Converts what a request has thrown to a Status response. */
final class ErrorResponder {

    private static final Logger log = LoggerFactory.getLogger(ErrorResponder.class);
    private static final int SHORT_BODY_BYTES = 64 * 1024;

    private ErrorResponder() {}

    /**
     * @throws IOException to abort, the only way to signal failure after a partial response
     */
    static void respond(Throwable thrown, Exchange exchange) throws IOException {
        if (exchange.out().isCommitted()
                || thrown instanceof IOException
                || Thread.currentThread().isInterrupted()) {
            log.debug("{} {} was cut", exchange.method(), exchange.rawPath(), thrown);
            throw thrown instanceof IOException lost
                    ? lost
                    : new IOException("the request was aborted", thrown);
        }
        var failure =
                switch (thrown) {
                    case ApiException e -> e;
                    case StoreException e when e.reason() == StoreException.Reason.UNAVAILABLE ->
                            ApiException.serviceUnavailable(String.valueOf(e.getMessage()));
                    default -> {
                        log.error("{} {} failed", exchange.method(), exchange.rawPath(), thrown);
                        yield ApiException.internalError(thrown);
                    }
                };
        exchange.out().drain();
        drainBody(failure, exchange);
        StatusWriter.write(failure, exchange);
    }

    /**
     * Drains a short request body before an error response. Otherwise the HTTP/2 stream is reset,
     * and some clients report the reset instead of the error. Anonymous clients are not waited for.
     */
    private static void drainBody(ApiException failure, Exchange exchange) {
        long length = exchange.contentLength();
        if (length > 0
                && length <= SHORT_BODY_BYTES
                && exchange.isAuthenticated()
                && !exchange.user().name().equals(User.ANONYMOUS)
                && failure.code() != HttpURLConnection.HTTP_GATEWAY_TIMEOUT
                && !exchange.context().isLongRunning() // no deadline would end the wait
                && exchange.header("Expect") == null) {
            try {
                exchange.in().skip(length);
            } catch (IOException e) {
                log.debug("Failed to drain the request body of {}", exchange.rawPath(), e);
            }
        }
    }
}
