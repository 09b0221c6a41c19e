package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.StatusWriter;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;

/** Converts what a request has thrown to a Status response. */
final class ErrorResponder {

    private static final Logger log = LoggerFactory.getLogger(ErrorResponder.class);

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
        StatusWriter.write(failure, exchange);
    }
}
