package dev.kaptan.gateway.node;

import dev.kaptan.service.http.KeepAliveProbes;
import dev.kaptan.service.httpclient.Http1Response;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A connection to a kubelet or another backend that carries one HTTP/1.1 request. */
final class BackendConnection implements AutoCloseable {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The timeout for the response headers. The body may stay idle indefinitely. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

    private final InputStream in;
    private final OutputStream out;
    private final Closeable transport;

    private BackendConnection(InputStream in, OutputStream out, Closeable transport) {
        this.in = new BufferedInputStream(in);
        this.out = out;
        this.transport = transport;
    }

    /** Uses a connection in this process, whose reads have no timeout. */
    static BackendConnection of(InProcessEndpoint.Connection direct) {
        return new BackendConnection(direct.in(), direct.out(), direct.transport());
    }

    /**
     * Connects and verifies the node's identity.
     *
     * @param tls null for plain TCP
     * @param nodeName null to skip the identity check
     */
    static BackendConnection open(
            @Nullable SSLContext tls, String host, int port, @Nullable String nodeName)
            throws IOException {
        return open(tls, host, port, nodeName, RESPONSE_TIMEOUT);
    }

    /** Like {@link #open(SSLContext, String, int, String)}, with a custom response timeout. */
    static BackendConnection open(
            @Nullable SSLContext tls,
            String host,
            int port,
            @Nullable String nodeName,
            Duration responseTimeout)
            throws IOException {
        var socket = tls == null ? new Socket() : tls.getSocketFactory().createSocket();
        try {
            long connect = Math.min(CONNECT_TIMEOUT.toMillis(), responseTimeout.toMillis());
            socket.connect(new InetSocketAddress(host, port), (int) connect);
            socket.setTcpNoDelay(true);
            KeepAliveProbes.enable(socket);
            socket.setSoTimeout((int) responseTimeout.toMillis());
            if (socket instanceof SSLSocket secured) {
                secured.startHandshake();
                if (nodeName != null) {
                    NodeCertificateVerifier.verify(secured.getSession(), nodeName, host);
                }
            }
            return new BackendConnection(socket.getInputStream(), socket.getOutputStream(), socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a GET request and reads the response's status line and headers. */
    Http1Response get(String target, Map<String, String> headers) throws IOException {
        send("GET", target, headers.entrySet());
        return readResponse("GET", false);
    }

    /** Sends the request line and headers. */
    void send(String method, String target, Collection<Map.Entry<String, String>> headers)
            throws IOException {
        var head = new StringBuilder();
        head.append(method)
                .append(' ')
                .append(requireNoControlChars(target))
                .append(" HTTP/1.1\r\n");
        headers.forEach(header ->
                head.append(header.getKey())
                        .append(": ")
                        .append(requireNoControlChars(header.getValue()))
                        .append("\r\n"));
        head.append("\r\n");
        out.write(head.toString().getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    /** Reads the status line and headers, waiting indefinitely if {@code noTimeout} is set. */
    Http1Response readResponse(String method, boolean noTimeout) throws IOException {
        if (noTimeout) {
            setReadTimeout(Duration.ZERO);
        }
        var response = Http1Response.read(method, in);
        setReadTimeout(Duration.ZERO);
        return response;
    }

    /** Rejects control characters, which would let clients inject headers. */
    private static String requireNoControlChars(String text) {
        if (text.chars().anyMatch(c -> c < ' ' && c != '\t' || c == 0x7f)) {
            throw new IllegalArgumentException("control characters in a request to a node");
        }
        return text;
    }

    /** Makes reads fail if no data arrives for this long. */
    void setReadTimeout(Duration timeout) throws IOException {
        if (transport instanceof Socket socket) {
            socket.setSoTimeout((int) timeout.toMillis());
        }
    }

    InputStream in() {
        return in;
    }

    OutputStream out() {
        return out;
    }

    @Override
    public void close() {
        try {
            transport.close();
        } catch (IOException e) {
            // A failure to close does not matter, because the connection is discarded.
            return;
        }
    }
}
