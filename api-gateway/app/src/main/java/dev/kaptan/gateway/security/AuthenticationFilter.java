package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.gateway.security.RequestAuthenticator.AuthenticationResult;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.InsufficientAuthenticationException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Authenticates requests with the first authenticator that accepts their credentials. Invalid
 * credentials are rejected, even if anonymous requests are allowed.
 */
final class AuthenticationFilter implements Filter {

    private static final Logger log = LoggerFactory.getLogger(AuthenticationFilter.class);

    private final List<RequestAuthenticator> authenticators;
    private final Supplier<AnonymousAccess> anonymous;
    private final AuthenticationFailureThrottle failures;

    AuthenticationFilter(
            List<RequestAuthenticator> authenticators,
            Supplier<AnonymousAccess> anonymous,
            AuthenticationFailureThrottle failures) {
        this.authenticators = List.copyOf(authenticators);
        this.anonymous = anonymous;
        this.failures = failures;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        UserAuthenticationToken.set(user((HttpServletRequest) request));
        chain.doFilter(request, response);
    }

    private User user(HttpServletRequest request) {
        var rejected = new ArrayList<String>();
        for (var authenticator : authenticators) {
            switch (authenticator.authenticate(request)) {
                case AuthenticationResult.Authenticated known -> {
                    return known.user().authenticated();
                }
                case AuthenticationResult.NoCredentials() -> {}
                case AuthenticationResult.Rejected(var reason) -> rejected.add(reason);
            }
        }
        if (!rejected.isEmpty()) {
            log.debug("Rejected credentials: {}", rejected);
            failures.await(request.getRemoteAddr());
            throw new BadCredentialsException(String.join("; ", rejected));
        }
        if (!anonymous.get().allows(RequestContext.of(request).info().path())) {
            throw new InsufficientAuthenticationException("no credentials");
        }
        return User.anonymous();
    }
}
