package dev.kaptan.gateway.security;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.security.core.context.SecurityContextHolder;

import java.io.IOException;

/**
 * Replaces a request's user with the impersonated one if RBAC grants {@code impersonate} on all
 * attributes.
 */
final class ImpersonationFilter implements Filter {

    private final RequestAuthorizationManager authorization;

    ImpersonationFilter(RequestAuthorizationManager authorization) {
        this.authorization = authorization;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        var impersonation = ImpersonationRequest.of((HttpServletRequest) request);
        if (impersonation != null) {
            var caller = SecurityContextHolder.getContext();
            for (var needed : impersonation.requiredPermissions()) {
                authorization.verify(caller::getAuthentication, needed);
            }
            new UserAuthenticationToken(impersonation.user(), null).setAsCurrent();
        }
        chain.doFilter(request, response);
    }
}
