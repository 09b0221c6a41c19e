package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Writes non-streaming responses, compressing them if that is worthwhile. */
final class DocumentResponseWriter {

    /** The minimum response size to compress, as in upstream. */
    private static final int COMPRESSED_FROM_BYTES = 128 * 1024;

    /** The user agents that get indented JSON by default, as in upstream. */
    private static final List<String> PRETTY_USER_AGENTS = List.of("curl", "Wget", "Mozilla/5.0");

    private static final int BUFFER_BYTES = 16 * 1024;

    private DocumentResponseWriter() {}

    static void write(Document document, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.setStatus(document.code());
        response.setContentType(document.contentType());
        document.headers().forEach(response::setHeader);
        document.warningHeaders().forEach(value -> response.addHeader("Warning", value));
        var gzipped = document.content().gzipped();
        boolean indented = gzipped == null && shouldPrettyPrint(document, request);
        if (isNotModified(document, request)) {
            response.setStatus(HttpServletResponse.SC_NOT_MODIFIED);
        } else if (shouldCompress(document, request)) {
            response.setHeader("Content-Encoding", "gzip");
            response.addHeader("Vary", "Accept-Encoding");
            if (gzipped != null) {
                response.setContentLengthLong(gzipped.length());
                gzipped.writeTo(response.getOutputStream());
            } else {
                try (var out = new FastGzipStream(response.getOutputStream())) {
                    write(document, indented, out);
                }
            }
        } else {
            if (!indented) {
                response.setContentLengthLong(document.content().length());
            }
            if (!request.getMethod().equals("HEAD")) {
                write(document, indented, response.getOutputStream());
            }
        }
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
    private static boolean isNotModified(Document document, HttpServletRequest request) {
        var known = request.getHeader("If-None-Match");
        var tag = document.headers().get("ETag");
        return known != null
                && tag != null
                && Arrays.stream(known.split(","))
                        .map(each -> each.strip().replaceFirst("^W/", ""))
                        .anyMatch(each -> each.equals(tag) || each.equals("*"));
    }

    /** Returns whether to indent JSON. Without {@code pretty}, the User-Agent decides. */
    private static boolean shouldPrettyPrint(Document document, HttpServletRequest request) {
        if (!document.contentType().startsWith("application/json")) {
            return false;
        }
        var requested = RequestContext.of(request).query().first("pretty");
        if (!requested.isEmpty()) {
            return List.of("1", "t", "true").contains(requested.toLowerCase(Locale.ROOT));
        }
        var agent = request.getHeader("User-Agent");
        return agent != null && PRETTY_USER_AGENTS.stream().anyMatch(agent::startsWith);
    }

    private static boolean shouldCompress(Document document, HttpServletRequest request) {
        var accepted = request.getHeader("Accept-Encoding");
        return document.content().length() > COMPRESSED_FROM_BYTES
                && document.code() == HttpServletResponse.SC_OK
                && request.getMethod().equals("GET")
                && accepted != null
                && accepted.contains("gzip");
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
