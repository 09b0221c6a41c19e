package dev.kaptan.gateway.security;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.gateway.http.Call;
import dev.kaptan.gateway.security.Authenticator.Verdict;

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
 * Authenticates requests: the first authenticator that knows the kind of credentials decides.
 * Unknown credentials are refused, even if anonymous requests are allowed.
 */
final class AuthenticationFilter implements Filter {

    private static final Logger log = LoggerFactory.getLogger(AuthenticationFilter.class);

    private final List<Authenticator> authenticators;
    private final Supplier<AnonymousAccess> anonymous;
    private final FailedSignIns failures;

    AuthenticationFilter(
            List<Authenticator> authenticators,
            Supplier<AnonymousAccess> anonymous,
            FailedSignIns failures) {
        this.authenticators = List.copyOf(authenticators);
        this.anonymous = anonymous;
        this.failures = failures;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        RequestUser.set(user((HttpServletRequest) request));
        chain.doFilter(request, response);
    }

    private User user(HttpServletRequest request) {
        var refused = new ArrayList<String>();
        for (var authenticator : authenticators) {
            switch (authenticator.authenticate(request)) {
                case Verdict.Authenticated known -> {
                    return known.user().authenticated();
                }
                case Verdict.Absent() -> {}
                case Verdict.Refused(var reason) -> refused.add(reason);
            }
        }
        if (!refused.isEmpty()) {
            log.debug("refused credentials: {}", refused);
            failures.await(request.getRemoteAddr());
            throw new BadCredentialsException(String.join("; ", refused));
        }
        if (!anonymous.get().allows(Call.of(request).info().path())) {
            throw new InsufficientAuthenticationException("no credentials");
        }
        return User.anonymous();
    }
}
