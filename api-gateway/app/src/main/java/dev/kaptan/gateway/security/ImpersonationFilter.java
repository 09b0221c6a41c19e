package dev.kaptan.gateway.security;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.authorization.AuthorizationDeniedException;

import java.io.IOException;

/**
 * Replaces the user of a request by the impersonated one if RBAC grants {@code impersonate} on all
 * attributes.
 */
final class ImpersonationFilter implements Filter {

    private final AuthorizerAdapter access;

    ImpersonationFilter(AuthorizerAdapter access) {
        this.access = access;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var http = (HttpServletRequest) request;
        var wanted = ImpersonationRequest.of(http);
        if (wanted != null) {
            authorize(wanted);
            UserAuthenticationToken.set(wanted.user());
            ClientCertificateAttribute.forget(http);
        }
        chain.doFilter(request, response);
    }

    private void authorize(ImpersonationRequest wanted) {
        var caller = UserAuthenticationToken.current();
        for (var needed : wanted.needed()) {
            var decision = access.decide(caller, needed);
            if (!decision.isGranted()) {
                throw new AuthorizationDeniedException("impersonation refused", decision);
            }
        }
    }
}
