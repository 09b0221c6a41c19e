package dev.kaptan.gateway.security;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.StatusWriter;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authorization.AuthorizationDeniedException;
import org.springframework.security.core.AuthenticationException;

import java.io.IOException;

/**
 * Writes Spring Security's authentication and authorization failures as 401 and 403 Status
 * responses.
 */
final class SecurityErrorResponses {

    private SecurityErrorResponses() {}

    static void unauthorized(
            HttpServletRequest request, HttpServletResponse response, AuthenticationException cause)
            throws IOException {
        StatusWriter.write(ApiException.unauthorized(), request, response);
    }

    static void forbidden(
            HttpServletRequest request, HttpServletResponse response, AccessDeniedException cause)
            throws IOException {
        if (cause instanceof AuthorizationDeniedException denied
                && denied.getAuthorizationResult()
                        instanceof RequestAuthorizationManager.DeniedResult rejection) {
            StatusWriter.write(rejection.status(), request, response);
            return;
        }
        throw new IllegalStateException(
                "access was denied by something other than our authorizer", cause);
    }
}
