package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.authentication.CredentialAuthenticator;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.status.ApiException;

import java.io.IOException;

/**
 * Admits a request without TLS to the API only with the token of a login link. Such a token ends
 * with this process, so it is worthless to whoever binds the port next. Resuming a login takes a
 * {@link LoginKey} too.
 */
public final class PlaintextFilter implements RequestFilter {

    @Override
    public void filter(Exchange exchange, RequestHandler next) throws IOException {
        if (exchange.isPlaintext()
                && !CredentialAuthenticator.bearerToken(exchange)
                        .startsWith(WebUiSessions.TOKEN_PREFIX)) {
            throw ApiException.badRequest(
                    "Client sent an HTTP request to an HTTPS server. Use https://, or sign in with"
                            + " the link that kaptan ui prints.");
        }
        next.handle(exchange);
    }
}
