package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;
import dev.kaptan.api.engine.server.exchange.Exchange;

/** Determines who sent a request. */
@FunctionalInterface
public interface RequestAuthenticator {

    /**
     * @throws ApiException Unauthorized if the credentials are invalid, or missing and required
     */
    AuthenticatedUser authenticate(Exchange exchange);
}
