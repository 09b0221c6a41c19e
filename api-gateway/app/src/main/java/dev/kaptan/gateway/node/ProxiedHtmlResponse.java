package dev.kaptan.gateway.node;

import dev.kaptan.service.proxy.BackendResponse;

import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/** An HTML page from a server behind the proxy. The client gets it uncompressed, with new links. */
final class ProxiedHtmlResponse {

    private static final int PARTIAL_CONTENT = 206;
    private static final Set<String> READABLE = Set.of("", "identity", "gzip");

    private ProxiedHtmlResponse() {}

    /** Whether an answer is a whole page in an encoding that the proxy reads. */
    static boolean isOne(BackendResponse answer) {
        return answer.code() != PARTIAL_CONTENT
                && value(answer, "Content-Type").split(";", 2)[0].strip().equals("text/html")
                && READABLE.contains(value(answer, "Content-Encoding"));
    }

    /** Whether a header of the server is still true of the rewritten page. */
    static boolean keeps(String header) {
        return !header.equalsIgnoreCase("Content-Length")
                && !header.equalsIgnoreCase("Content-Encoding");
    }

    /** Sends the client the head that is set and then the page, each piece as it comes. */
    static void copy(BackendResponse answer, ProxyUrlRewriter links, HttpServletResponse response)
            throws IOException {
        response.flushBuffer();
        var body = new PushbackInputStream(answer.body());
        int first = body.read();
        if (first < 0) {
            return; // the answer to a HEAD names an encoding and has no bytes
        }
        body.unread(first);
        boolean compressed = value(answer, "Content-Encoding").equals("gzip");
        try (var page = compressed ? new GZIPInputStream(body) : body) {
            new HtmlLinkRewriter(page, response.getOutputStream(), links::rewrite).copy();
        }
    }

    private static String value(BackendResponse answer, String header) {
        return Objects.requireNonNullElse(answer.header(header), "").toLowerCase(Locale.ROOT);
    }
}
