package dev.kaptan.agent.handler;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.regex.Pattern;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * One GET over a connection of its own. The JDK's clients keep connections and forbid a {@code
 * Host} header, which probes may set.
 */
final class HttpProbeClient {

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/\\d\\.\\d (\\d{3}).*");
    private static final Pattern TOKEN = Pattern.compile("[!#$%&'*+.^_`|~0-9A-Za-z-]+");
    private static final Pattern CONTROL = Pattern.compile("[\\x00-\\x08\\x0a-\\x1f\\x7f]");

    private HttpProbeClient() {}

    /**
     * The head of an answer.
     *
     * @param location where a redirect leads, null if the answer names nothing
     */
    record ResponseHead(int code, @Nullable String location) {}

    /**
     * @param end of {@link System#nanoTime()}, when the answer comes too late
     */
    static ResponseHead get(HttpUrl url, Map<String, String> headers, long end) throws IOException {
        var request = request(url, headers).getBytes(StandardCharsets.UTF_8);
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(url.host(), url.port()), left(end));
            plain.setSoTimeout(left(end));
            try (var socket = url.https() ? encrypted(plain, url) : plain) {
                socket.getOutputStream().write(request);
                socket.getOutputStream().flush();
                return answer(new HttpHeaderReader(socket, end));
            }
        }
    }

    static int left(long end) throws SocketTimeoutException {
        long millis = (end - System.nanoTime()) / 1_000_000;
        if (millis <= 0) {
            throw new SocketTimeoutException("deadline exceeded");
        }
        return Math.toIntExact(Math.min(Integer.MAX_VALUE, millis));
    }

    private static String request(HttpUrl url, Map<String, String> headers) throws IOException {
        var text = new StringBuilder("GET ").append(url.path()).append(" HTTP/1.1\r\n");
        if (!headers.containsKey("Host")) {
            text.append("Host: ").append(url.socket()).append("\r\n");
        }
        for (var header : headers.entrySet()) {
            verify(header.getKey(), header.getValue());
            text.append(header.getKey()).append(": ").append(header.getValue()).append("\r\n");
        }
        return text.append("\r\n").toString();
    }

    /** A line break in a value would begin another header, or another request. */
    private static void verify(String name, String value) throws IOException {
        if (!TOKEN.matcher(name).matches()) {
            throw new IOException("net/http: invalid header field name \"%s\"".formatted(name));
        }
        if (CONTROL.matcher(value).find()) {
            throw new IOException(
                    "net/http: invalid header field value for \"%s\"".formatted(name));
        }
    }

    private static ResponseHead answer(HttpHeaderReader head) throws IOException {
        while (true) {
            int code = code(head.line());
            String location = null;
            for (var line = head.line(); !line.isEmpty(); line = head.line()) {
                var parts = line.split(":", 2);
                if (parts.length == 2 && parts[0].equalsIgnoreCase("Location")) {
                    location = parts[1].strip();
                }
            }
            if (code >= 200 || code == 101) {
                return new ResponseHead(code, location);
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

    /** Probes do not verify certificates, as upstream: most are self-signed. */
    private static Socket encrypted(Socket plain, HttpUrl url) throws IOException {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAll()}, new SecureRandom());
            return context.getSocketFactory().createSocket(plain, url.host(), url.port(), true);
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private static final class TrustAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
