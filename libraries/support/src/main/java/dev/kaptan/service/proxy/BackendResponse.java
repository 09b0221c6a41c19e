package dev.kaptan.service.proxy;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The answer of a server to a proxy (RFC 9112), its body yet to be read.
 *
 * @param headers all of them, in their order
 */
public record BackendResponse(int code, List<Map.Entry<String, String>> headers, InputStream body) {

    /** From now on both sides speak another protocol. */
    public static final int SWITCHING = 101;

    private static final int LONGEST_HEAD = 32 * 1024;

    public BackendResponse {
        headers = List.copyOf(headers);
    }

    /**
     * Reads the head. Passes over interim answers, such as 100, that no client of ours asks for.
     *
     * @param method of the request: some have no body in their answer
     */
    public static BackendResponse read(String method, InputStream in) throws IOException {
        var answer = readOne(method, in);
        while (answer.code < 200 && answer.code != SWITCHING) {
            answer = readOne(method, in);
        }
        return answer;
    }

    private static BackendResponse readOne(String method, InputStream in) throws IOException {
        var head = new ResponseHeadReader(in);
        int code = code(head.line());
        var headers = new ArrayList<Map.Entry<String, String>>();
        for (var line = head.line(); !line.isEmpty(); line = head.line()) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.add(Map.entry(line.substring(0, colon), line.substring(colon + 1).strip()));
            }
        }
        var answer = new BackendResponse(code, headers, in);
        return new BackendResponse(code, headers, answer.body(method, in));
    }

    /** The last value of a header, whose name may be in any case. */
    public @Nullable String header(String name) {
        return headers.reversed().stream()
                .filter(header -> header.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(null);
    }

    /** Those that a proxy passes on. */
    public List<Map.Entry<String, String>> passedOn() {
        var own =
                HopByHopHeaders.of(
                        headers.stream()
                                .filter(header -> header.getKey().equalsIgnoreCase("Connection"))
                                .map(Map.Entry::getValue));
        return headers.stream()
                .filter(header -> !own.contains(header.getKey().toLowerCase(Locale.ROOT)))
                .toList();
    }

    private static int code(String line) throws IOException {
        var parts = line.split(" ", 3);
        if (parts.length < 2 || !parts[0].startsWith("HTTP/1.") || !parts[1].matches("\\d{3}")) {
            throw new IOException("no HTTP answer: '" + line + "'");
        }
        return Integer.parseInt(parts[1]);
    }

    private InputStream body(String method, InputStream in) throws IOException {
        if (code == SWITCHING) {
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
            return length == null ? in : new FixedLengthBodyInputStream(in, Long.parseLong(length));
        } catch (NumberFormatException e) {
            throw new IOException("no length: '" + length + "'", e);
        }
    }

    /** Reads lines of a bounded head, byte by byte off a buffer. */
    private static final class ResponseHeadReader {
        private final InputStream in;
        private int left = LONGEST_HEAD;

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
                    throw new IOException("the answer has too long a head");
                }
                if (c != '\r') {
                    line.append((char) c);
                }
            }
            return line.toString();
        }
    }
}
