package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.status.ApiException;

/**
 * Issues a web UI login code for the caller of POST {@value #PATH}. The caller needs {@code post}
 * permission on that path and a client certificate. The session ends when that certificate expires.
 * Callers with a token or an impersonated identity are rejected, because their session could
 * outlive the token or the permission to impersonate.
 */
public final class LoginCodeHandler {

    public static final String PATH = WebUiFilter.PATH + "/codes";

    private final WebUiSessions sessions;

    public LoginCodeHandler(WebUiSessions sessions) {
        this.sessions = sessions;
    }

    public ApiResponse serve(Exchange exchange) {
        if (!exchange.method().equals("POST")) {
            throw ApiException.methodNotAllowed();
        }
        var until = exchange.authenticated().certificateExpiry();
        if (until == null) {
            throw ApiException.badRequest(
                    "login codes require a client certificate: log in with your token instead");
        }
        return SecretResponse.of(
                "code", sessions.issueCode(new SessionUser(exchange.user(), until)));
    }
}
