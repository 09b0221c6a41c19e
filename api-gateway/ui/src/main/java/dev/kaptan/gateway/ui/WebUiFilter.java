package dev.kaptan.gateway.ui;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.exchange.DocumentResponseWriter;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.assets.StaticSite;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.util.function.BiFunction;
import java.util.regex.Pattern;

/**
 * Serves the cluster web UI below {@value #PATH}. Its files are public, and all its data comes from
 * the API with its user's credentials.
 *
 * <p>{@value #SESSION_PATH} exchanges a login code for a bearer token (POST), returns the token's
 * key and drafts (GET), saves drafts (PATCH), resumes a login after a restart (PUT) and revokes it
 * (DELETE). The {@code Authorization} header carries the code or token. No cookies are used, so
 * other sites cannot act on a user's behalf.
 */
public final class WebUiFilter implements RequestFilter {

    public static final String PATH = "/ui";

    static final String SESSION_PATH = PATH + "/session";

    private static final Pattern BEARER = Pattern.compile("Bearer ([\\w-]{1,100})");

    private final WebUiSessions sessions;
    private final StaticSite site = new StaticSite(PATH, () -> Policy.TEXT, WebUiFiles::resource);

    /** Computed for the first request. */
    private static final class Policy {
        static final String TEXT = WebUiContentSecurityPolicy.of(WebUiFiles.PAGE);
    }

    public WebUiFilter(WebUiSessions sessions) {
        this.sessions = sessions;
    }

    @Override
    public void filter(Exchange exchange, RequestHandler next) throws IOException {
        var path = exchange.context().info().path();
        if (!site.contains(exchange) || path.equals(LoginCodeHandler.PATH)) {
            next.handle(exchange);
        } else if (path.equals(SESSION_PATH)) {
            handleSession(exchange);
        } else {
            site.serve(exchange);
        }
    }

    private void handleSession(Exchange exchange) throws IOException {
        switch (exchange.method()) {
            case "POST" ->
                    DocumentResponseWriter.write(
                            SecretResponse.of("token", sessions.redeemCode(bearer(exchange))),
                            exchange);
            case "GET" ->
                    DocumentResponseWriter.write(
                            SecretResponse.of(sessions.describe(bearer(exchange))), exchange);
            case "PATCH" -> exchangeSealed(exchange, sessions::saveDrafts);
            case "PUT" -> exchangeSealed(exchange, sessions::resume);
            case "DELETE" -> {
                sessions.revoke(bearer(exchange));
                exchange.setStatus(HttpURLConnection.HTTP_NO_CONTENT);
            }
            default -> throw ApiException.methodNotAllowed();
        }
    }

    private void exchangeSealed(Exchange exchange, BiFunction<String, byte[], byte[]> operation)
            throws IOException {
        var token = bearer(exchange);
        sessions.requireResumable(token); // anonymous clients must not make the server read a body
        var request = exchange.in().readNBytes(Drafts.MAX_BYTES + 1);
        if (request.length > Drafts.MAX_BYTES) {
            throw ApiException.requestEntityTooLarge(Drafts.MAX_BYTES);
        }
        DocumentResponseWriter.write(
                SecretResponse.of("application/octet-stream", operation.apply(token, request)),
                exchange);
    }

    private static String bearer(Exchange exchange) {
        var header = exchange.header("Authorization");
        var secret = BEARER.matcher(header == null ? "" : header);
        if (!secret.matches()) {
            throw ApiException.unauthorized();
        }
        return secret.group(1);
    }
}
