package dev.kaptan.gateway.ui;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.security.UserAuthenticationToken;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.HttpRequestHandler;

import java.io.IOException;

/**
 * Issues a web UI login code for the caller of POST {@value #PATH}. The caller needs {@code post}
 * permission on that path and a client certificate. The session ends when that certificate expires.
 * Callers with a token or an impersonated identity are rejected, because their session could
 * outlive the token or the permission to impersonate.
 */
public final class LoginCodeHandler implements HttpRequestHandler {

    public static final String PATH = WebUiFilter.PATH + "/codes";

    private final WebUiSessions sessions;

    public LoginCodeHandler(WebUiSessions sessions) {
        this.sessions = sessions;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (!request.getMethod().equals("POST")) {
            throw ApiException.methodNotAllowed();
        }
        var until = UserAuthenticationToken.currentCertificateExpiry();
        if (until == null) {
            throw ApiException.badRequest(
                    "login codes require a client certificate: log in with your token instead");
        }
        SecretResponseWriter.write(
                "code",
                sessions.issueCode(new SessionUser(UserAuthenticationToken.current(), until)),
                response);
    }
}
