package dev.kaptan.gateway.security;

import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.plugin.authentication.User;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.InsufficientAuthenticationException;
import org.springframework.security.authentication.ProviderNotFoundException;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Authenticates requests by their client certificate or else their bearer token. Invalid
 * credentials are rejected, even if anonymous requests are allowed.
 */
final class AuthenticationFilter implements Filter {

    private static final Logger log = LoggerFactory.getLogger(AuthenticationFilter.class);

    private final AuthenticationManager providers;
    private final Supplier<AnonymousAccess> anonymous;
    private final AuthenticationFailureThrottle failures;

    AuthenticationFilter(
            AuthenticationManager providers,
            Supplier<AnonymousAccess> anonymous,
            AuthenticationFailureThrottle failures) {
        this.providers = providers;
        this.anonymous = anonymous;
        this.failures = failures;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        authenticate((HttpServletRequest) request).setAsCurrent();
        chain.doFilter(request, response);
    }

    private UserAuthenticationToken authenticate(HttpServletRequest request) {
        var rejected = new ArrayList<String>();
        var user = verify(X509AuthenticationProvider.credentials(request), rejected);
        if (user == null) {
            user = verify(BearerToken.of(request), rejected);
        }
        if (user != null) {
            return user;
        }
        if (!rejected.isEmpty()) {
            log.debug("Rejected credentials: {}", rejected);
            failures.await(request.getRemoteAddr());
            throw new BadCredentialsException(String.join("; ", rejected));
        }
        if (!anonymous.get().allows(RequestContext.of(request).info().path())) {
            throw new InsufficientAuthenticationException("no credentials");
        }
        return new UserAuthenticationToken(User.anonymous(), null);
    }

    /**
     * Returns the authenticated user, or null. If the credentials are invalid, adds the reason to
     * {@code rejected}; clients must not see these reasons.
     */
    private @Nullable UserAuthenticationToken verify(
            @Nullable Authentication credentials, List<String> rejected) {
        if (credentials == null) {
            return null;
        }
        try {
            return UserAuthenticationToken.from(providers.authenticate(credentials));
        } catch (ProviderNotFoundException e) {
            // As in upstream, a valid certificate that names no user counts as no credentials.
            if (credentials instanceof BearerToken) {
                rejected.add("unknown bearer token");
            }
        } catch (AuthenticationException e) {
            rejected.add(String.valueOf(e.getMessage()));
        }
        return null;
    }
}
