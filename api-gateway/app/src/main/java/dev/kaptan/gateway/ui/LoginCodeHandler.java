package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.security.ClientCertificateAttribute;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.web.HttpRequestHandler;

import java.io.IOException;
import java.util.function.Supplier;

/**
 * Answers POST at {@value #PATH} with a code that signs its bearer in as the user who asks. It
 * needs the right to {@code post} to that path and a client certificate, whose end is also that of
 * the session. All others are refused, as their session could outlive their token or their right to
 * impersonate.
 */
public final class LoginCodeHandler implements HttpRequestHandler {

    public static final String PATH = WebUiFilter.PATH + "/codes";

    private final WebUiSessions sessions;
    private final Supplier<User> user;

    public LoginCodeHandler(WebUiSessions sessions, Supplier<User> user) {
        this.sessions = sessions;
        this.user = user;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        if (!request.getMethod().equals("POST")) {
            throw ApiException.methodNotAllowed();
        }
        var until = ClientCertificateAttribute.until(request);
        if (until == null) {
            throw ApiException.badRequest(
                    "codes are for users with a client certificate: sign in with your token");
        }
        SecretResponseWriter.write("code", sessions.invite(new SessionUser(user.get(), until)), response);
    }
}
