package dev.kaptan.service.httpclient;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * An HTTP/1.1 response (RFC 9112) whose body is still unread, for clients that own the connection:
 * proxies, protocol upgrades and Unix sockets.
 *
 * @param headers all headers, in order
 */
public record Http1Response(int code, List<Map.Entry<String, String>> headers, InputStream body) {

    /** Status 101: both sides switch to another protocol. */
    public static final int SWITCHING_PROTOCOLS = 101;

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d (\\d{3})(?: |$)");
    private static final int MAX_HEAD_BYTES = 32 * 1024;

    public Http1Response {
        headers = List.copyOf(headers);
    }

    /**
     * Reads the status line and headers, skipping interim responses such as 100 Continue.
     *
     * @param method the request method, since responses to some methods have no body
     */
    public static Http1Response read(String method, InputStream in) throws IOException {
        var response = readOne(method, in);
        while (response.code < 200 && response.code != SWITCHING_PROTOCOLS) {
            response = readOne(method, in);
        }
        return response;
    }

    private static Http1Response readOne(String method, InputStream in) throws IOException {
        var head = new ResponseHeadReader(in);
        int code = code(head.line());
        var headers = new ArrayList<Map.Entry<String, String>>();
        for (var line = head.line(); !line.isEmpty(); line = head.line()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.add(Map.entry(line.substring(0, colon), line.substring(colon + 1).strip()));
            }
        }
        var response = new Http1Response(code, headers, in);
        return new Http1Response(code, headers, response.body(method, in));
    }

    /** Returns the last value of a header; the name is case-insensitive. */
    public @Nullable String header(String name) {
        for (var header : headers.reversed()) {
            if (header.getKey().equalsIgnoreCase(name)) {
                return header.getValue();
            }
        }
        return null;
    }

    static long parseLength(String text, int radix) {
        long length = Long.parseLong(text, radix);
        if (length < 0) {
            throw new NumberFormatException("negative length " + text);
        }
        return length;
    }

    private static int code(String line) throws IOException {
        var status = STATUS_LINE.matcher(line);
        if (!status.lookingAt()) {
            throw new IOException("not an HTTP response: '" + line + "'");
        }
        return Integer.parseInt(status.group(1));
    }

    private InputStream body(String method, InputStream in) throws IOException {
        if (code == SWITCHING_PROTOCOLS) {
            return in;
        }
        if (method.equals("HEAD") || code < 200 || code == 204 || code == 304) {
            return InputStream.nullInputStream();
        }
        if ("chunked".equalsIgnoreCase(header("Transfer-Encoding"))) {
            return new ChunkedBodyInputStream(in);
        }
        var length = header("Content-Length");
        try {
            return length == null
                    ? in
                    : new FixedLengthBodyInputStream(in, parseLength(length, 10));
        } catch (NumberFormatException e) {
            throw new IOException("invalid Content-Length: '" + length + "'", e);
        }
    }

    /** Reads the status line and header lines of a response, up to a size limit. */
    private static final class ResponseHeadReader {
        private final InputStream in;
        private int left = MAX_HEAD_BYTES;

        ResponseHeadReader(InputStream in) {
            this.in = in;
        }

        String line() throws IOException {
            var line = new StringBuilder();
            for (int c = in.read(); c != '\n'; c = in.read()) {
                if (c < 0) {
                    throw new EOFException("the server closed the connection");
                }
                if (--left < 0) {
                    throw new IOException("the response headers are too large");
                }
                if (c != '\r') {
                    line.append((char) c);
                }
            }
            return line.toString();
        }
    }
}
