package dev.kaptan.gateway.node;

import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.service.httpclient.Http1Response;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Sends an HTML response from a proxied server to the client, uncompressed and with rewritten
 * links.
 */
final class ProxiedHtmlWriter {

    private static final int PARTIAL_CONTENT = 206;
    private static final Set<String> READABLE = Set.of("", "identity", "gzip");

    private ProxiedHtmlWriter() {}

    /**
     * Returns whether a response is a complete HTML page in an encoding that the proxy can decode.
     */
    static boolean isRewritable(Http1Response response) {
        return response.code() != PARTIAL_CONTENT
                && value(response, "Content-Type").split(";", 2)[0].strip().equals("text/html")
                && READABLE.contains(value(response, "Content-Encoding"));
    }

    /** Returns whether a response header is still valid for the rewritten page. */
    static boolean keepsHeader(String header) {
        return !header.equalsIgnoreCase("Content-Length")
                && !header.equalsIgnoreCase("Content-Encoding");
    }

    /** Sends the headers that are already set, then each chunk of the page as it arrives. */
    static void copy(Http1Response reply, ProxyUrlRewriter links, Exchange exchange)
            throws IOException {
        exchange.out().flush();
        var body = new PushbackInputStream(reply.body());
        int first = body.read();
        if (first < 0) {
            return; // a HEAD response declares an encoding but has no body
        }
        body.unread(first);
        boolean compressed = value(reply, "Content-Encoding").equals("gzip");
        try (var page = compressed ? new GZIPInputStream(body) : body) {
            new HtmlLinkRewriter(page, exchange.out(), links::rewrite).copy();
        }
    }

    private static String value(Http1Response response, String header) {
        return Objects.requireNonNullElse(response.header(header), "").toLowerCase(Locale.ROOT);
    }
}
