package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;

import jakarta.servlet.http.HttpServletRequest;

/** Authenticates a request by one kind of credentials. */
@FunctionalInterface
interface RequestAuthenticator {

    AuthenticationResult authenticate(HttpServletRequest request);

    /** What the credentials of a request are worth. */
    sealed interface AuthenticationResult {
        record Authenticated(User user) implements AuthenticationResult {}

        /** The request carries no credentials of this kind. */
        record NoCredentials() implements AuthenticationResult {}

        /** It carries some, and they do not hold; the reason is for the log, not for the client. */
        record Rejected(String reason) implements AuthenticationResult {}
    }
}
