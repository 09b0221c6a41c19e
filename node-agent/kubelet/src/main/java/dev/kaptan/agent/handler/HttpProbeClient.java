package dev.kaptan.agent.handler;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;

/**
 * Sends one GET request over a dedicated connection. The JDK's clients are unsuitable: they pool
 * connections and forbid the {@code Host} header, which probes may set.
 */
final class HttpProbeClient {

    /** The server has responded to the TLS handshake in plain HTTP. */
    static final class NotHttpsException extends IOException {
        private static final long serialVersionUID = 1L;

        NotHttpsException(SSLException cause) {
            super("http: server gave HTTP response to HTTPS client", cause);
        }
    }

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/\\d\\.\\d (\\d{3}).*");
    private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0a-\\x1f\\x7f]");

    private HttpProbeClient() {}

    /**
     * The status code and redirect target of a response.
     *
     * @param location the Location header, or null if absent
     * @param body the start of the body of a redirect that has a Content-Length; otherwise empty
     */
    record Response(int code, @Nullable String location, String body) {}

    /**
     * Sends a GET request and reads the response status and headers.
     *
     * @param deadline the deadline for the response, as a {@link System#nanoTime()} value
     */
    static Response get(HttpUrl url, Map<String, List<String>> headers, long deadline)
            throws IOException {
        var request = request(url, headers).getBytes(StandardCharsets.UTF_8);
        try (var plain = url.https() ? new PeekingSocket() : new Socket()) {
            plain.connect(new InetSocketAddress(url.host(), url.port()), remainingMillis(deadline));
            plain.setSoTimeout(remainingMillis(deadline));
            try (var socket = url.https() ? startTls(plain, url) : plain) {
                socket.getOutputStream().write(request);
                socket.getOutputStream().flush();
                return readResponse(new HttpHeaderReader(socket, deadline));
            } catch (SSLException e) {
                throw plain instanceof PeekingSocket peeked && peeked.receivedHttp()
                        ? new NotHttpsException(e)
                        : e;
            }
        }
    }

    /** Describes a failed connection attempt in Go's words. */
    static String dialError(String host, int port, IOException failure) {
        var cause =
                failure instanceof SocketTimeoutException
                        ? "i/o timeout"
                        : "connect: "
                                + String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
        return "dial tcp %s: %s".formatted(IpAddress.withPort(host, port), cause);
    }

    static int remainingMillis(long deadline) throws SocketTimeoutException {
        long millis = (deadline - System.nanoTime()) / 1_000_000;
        if (millis <= 0) {
            throw new SocketTimeoutException("deadline exceeded");
        }
        return Math.toIntExact(Math.min(Integer.MAX_VALUE, millis));
    }

    private static String request(HttpUrl url, Map<String, List<String>> headers)
            throws IOException {
        var text = new StringBuilder("GET ").append(url.path()).append(" HTTP/1.1\r\n");
        if (!headers.containsKey("Host")) {
            text.append("Host: ").append(url.hostAndPort()).append("\r\n");
        }
        for (var header : headers.entrySet()) {
            for (var value : header.getValue()) {
                validateHeader(header.getKey(), value);
                text.append(header.getKey()).append(": ").append(value).append("\r\n");
            }
        }
        return text.append("\r\n").toString();
    }

    /**
     * Rejects invalid header names and values; a line break would inject another header or request.
     */
    private static void validateHeader(String name, String value) throws IOException {
        if (!TOKEN.matcher(name).matches()) {
            throw new IOException("net/http: invalid header field name \"%s\"".formatted(name));
        }
        if (CONTROL.matcher(value).find()) {
            throw new IOException(
                    "net/http: invalid header field value for \"%s\"".formatted(name));
        }
    }

    private static Response readResponse(HttpHeaderReader head) throws IOException {
        while (true) {
            int code = code(head.line());
            String location = null;
            int length = 0;
            for (var line = head.line(); !line.isEmpty(); line = head.line()) {
                var parts = line.split(":", 2);
                if (parts.length == 2 && parts[0].equalsIgnoreCase("Location")) {
                    location = parts[1].strip();
                } else if (parts.length == 2
                        && parts[0].equalsIgnoreCase("Content-Length")
                        && parts[1].strip().matches("[0-9]{1,9}")) {
                    length =
                            Math.min(
                                    Integer.parseInt(parts[1].strip()),
                                    ProbeOrHookResult.MAX_MESSAGE_LENGTH);
                }
            }
            if (code >= 200 || code == 101) {
                return new Response(
                        code, location, code / 100 == 3 && code != 304 ? head.text(length) : "");
            }
        }
    }

    private static int code(String line) throws IOException {
        var status = STATUS_LINE.matcher(line);
        if (!status.matches()) {
            throw new IOException(
                    "net/http: HTTP/1.x transport connection broken: malformed HTTP response");
        }
        return Integer.parseInt(status.group(1));
    }

    /** Starts TLS without verifying the certificate, as upstream's probes do. */
    private static Socket startTls(Socket plain, HttpUrl url) throws IOException {
        return TlsContexts.insecure()
                .getSocketFactory()
                .createSocket(plain, url.host(), url.port(), true);
    }

    /** Keeps the first bytes that it receives, to recognize a server that responds without TLS. */
    private static final class PeekingSocket extends Socket {
        private static final byte[] HTTP = "HTTP/".getBytes(StandardCharsets.US_ASCII);

        private final ByteBuffer first = ByteBuffer.allocate(HTTP.length);

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    int count = super.read(bytes, offset, length);
                    first.put(bytes, offset, Math.clamp(count, 0, first.remaining()));
                    return count;
                }
            };
        }

        boolean receivedHttp() {
            return Arrays.equals(first.array(), HTTP);
        }
    }
}
