package dev.kaptan.api.http;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.model.status.ApiException;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;

/**
 * Protects a plain HTTP port from other local users and from web pages. The credential is the first
 * segment of the path, because client-go sends no token without TLS (ADR 59).
 */
final class LoopbackGuard {

    private static final List<String> HOSTS = List.of("127.0.0.1", "localhost", "[::1]");
    private static final int SECRET_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final String prefix;

    LoopbackGuard() {
        var secret = new byte[SECRET_BYTES];
        RANDOM.nextBytes(secret);
        prefix = "/" + HexFormat.of().formatHex(secret);
    }

    /** Returns the text with which the path of every request must start. */
    String prefix() {
        return prefix;
    }

    /**
     * Rejects the requests of other web pages, also after DNS rebinding.
     *
     * @param forBrowsers whether to require the name of a login link. Another user of the port may
     *     have left a page at the fixed names
     * @throws ApiException BadRequest
     */
    static void requireOwnOrigin(Request request, boolean forBrowsers) {
        var name = Request.getServerName(request);
        if (forBrowsers && !name.endsWith(".localhost")) {
            throw ApiException.badRequest(
                    "Client sent an HTTP request to an HTTPS server. Use https://, or the link that"
                            + " kaptan ui prints.");
        }
        if (!forBrowsers && !HOSTS.contains(name)) {
            throw ApiException.badRequest("without TLS, the host must be one of " + HOSTS);
        }
        // WebSocket clients send the server's own origin.
        var own = "http://" + request.getHeaders().get(HttpHeader.HOST);
        if (!request.getHeaders().getValuesList(HttpHeader.ORIGIN).stream().allMatch(own::equals)) {
            throw ApiException.badRequest("requests from other origins are not allowed");
        }
    }

    /**
     * Removes the credential from the request's path.
     *
     * @throws ApiException if the request lacks the credential
     */
    void admit(Exchange exchange) {
        var path = exchange.rawPath();
        int end = path.indexOf('/', 1);
        if (!MessageDigest.isEqual(bytes(prefix), bytes(end < 0 ? path : path.substring(0, end)))) {
            throw ApiException.unauthorized();
        }
        exchange.removePathPrefix(prefix.length());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
