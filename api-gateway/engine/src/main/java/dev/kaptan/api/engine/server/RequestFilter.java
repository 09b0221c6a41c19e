package dev.kaptan.api.engine.server;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;

import java.io.IOException;

/** A step that an application adds to the handler chain. */
@FunctionalInterface
public interface RequestFilter {

    RequestFilter NONE = (exchange, next) -> next.handle(exchange);

    /** Responds itself, throws an {@link ApiException}, or calls the rest of the chain. */
    void filter(Exchange exchange, RequestHandler next) throws IOException;
}
