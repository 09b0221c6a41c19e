package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.helpers.GoStrings;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Writes non-streaming responses, compressing them if that is worthwhile. */
public final class DocumentResponseWriter {

    /** The minimum response size to compress, as in upstream. */
    private static final int COMPRESSED_FROM_BYTES = 128 * 1024;

    /** The user agents that get indented JSON by default, as in upstream. */
    private static final List<String> PRETTY_USER_AGENTS = List.of("curl", "Wget", "Mozilla/5.0");

    private static final int BUFFER_BYTES = 16 * 1024;

    private DocumentResponseWriter() {}

    public static void write(Document document, Exchange exchange) throws IOException {
        exchange.setStatus(document.code());
        exchange.setContentType(document.contentType());
        document.headers().forEach(exchange::setHeader);
        document.warningHeaders().forEach(value -> exchange.addHeader("Warning", value));
        var gzipped = document.content().gzipped();
        boolean indented = gzipped == null && shouldPrettyPrint(document, exchange);
        if (isNotModified(document, exchange)) {
            exchange.setStatus(HttpURLConnection.HTTP_NOT_MODIFIED);
        } else if (shouldCompress(document, exchange)) {
            exchange.setHeader("Content-Encoding", "gzip");
            exchange.addHeader("Vary", "Accept-Encoding");
            if (gzipped != null) {
                exchange.setContentLength(gzipped.length());
                gzipped.writeTo(exchange.out());
            } else {
                try (var out = new FastGzipStream(exchange.out())) {
                    write(document, indented, out);
                }
            }
        } else {
            if (!indented) {
                exchange.setContentLength(document.content().length());
            }
            if (!exchange.method().equals("HEAD")) {
                write(document, indented, exchange.out());
            }
        }
        exchange.out().close();
    }

    private static void write(Document document, boolean indented, OutputStream out)
            throws IOException {
        if (indented) {
            var lines = new JsonIndentingStream(out);
            document.content().writeTo(lines);
            lines.write('\n');
            lines.flush();
        } else {
            document.content().writeTo(out);
        }
    }

    /** Returns whether the client's cached copy is current (RFC 9110 section 13.1.2). */
    private static boolean isNotModified(Document document, Exchange exchange) {
        var known = exchange.header("If-None-Match");
        var tag = document.headers().get("ETag");
        return known != null
                && tag != null
                && Arrays.stream(known.split(","))
                        .map(each -> each.strip().replaceFirst("^W/", ""))
                        .anyMatch(each -> each.equals(tag) || each.equals("*"));
    }

    /** Returns whether to indent JSON. Without {@code pretty}, the User-Agent decides. */
    private static boolean shouldPrettyPrint(Document document, Exchange exchange) {
        if (!document.contentType().startsWith("application/json")) {
            return false;
        }
        var requested = exchange.parsedQuery().first("pretty");
        if (!requested.isEmpty()) {
            return GoStrings.parseBool(requested).orElse(false);
        }
        var agent = exchange.header("User-Agent");
        return agent != null && PRETTY_USER_AGENTS.stream().anyMatch(agent::startsWith);
    }

    private static boolean shouldCompress(Document document, Exchange exchange) {
        return document.content().length() > COMPRESSED_FROM_BYTES
                && document.code() == HttpURLConnection.HTTP_OK
                && exchange.method().equals("GET")
                && acceptsGzip(exchange);
    }

    static boolean acceptsGzip(Exchange exchange) {
        var accepted = exchange.header("Accept-Encoding");
        return accepted != null && accepted.contains("gzip");
    }

    /**
     * A gzip stream at level 1, as in upstream, because the network is faster than stronger
     * compression.
     */
    private static final class FastGzipStream extends GZIPOutputStream {
        FastGzipStream(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
