package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;

import jakarta.servlet.http.HttpServletRequest;

/** Authenticates a request by one kind of credentials. */
@FunctionalInterface
interface RequestAuthenticator {

    AuthenticationResult authenticate(HttpServletRequest request);

    /** The result of checking a request's credentials. */
    sealed interface AuthenticationResult {
        record Authenticated(User user) implements AuthenticationResult {}

        /** The request carries no credentials of this kind. */
        record NoCredentials() implements AuthenticationResult {}

        /** The credentials are invalid. The reason is for the log, not for the client. */
        record Rejected(String reason) implements AuthenticationResult {}
    }
}
