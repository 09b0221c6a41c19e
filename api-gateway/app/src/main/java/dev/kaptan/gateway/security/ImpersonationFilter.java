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
 * Replaces a request's user with the impersonated one if RBAC grants {@code impersonate} on all
 * attributes.
 */
final class ImpersonationFilter implements Filter {

    private final AuthorizerAdapter authorizerAdapter;

    ImpersonationFilter(AuthorizerAdapter authorizerAdapter) {
        this.authorizerAdapter = authorizerAdapter;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var http = (HttpServletRequest) request;
        var impersonation = ImpersonationRequest.of(http);
        if (impersonation != null) {
            authorize(impersonation);
            UserAuthenticationToken.set(impersonation.user());
            ClientCertificateAttribute.clear(http);
        }
        chain.doFilter(request, response);
    }

    private void authorize(ImpersonationRequest impersonation) {
        var caller = UserAuthenticationToken.current();
        for (var needed : impersonation.requiredPermissions()) {
            var decision = authorizerAdapter.decide(caller, needed);
            if (!decision.isGranted()) {
                throw new AuthorizationDeniedException("impersonation denied", decision);
            }
        }
    }
}
