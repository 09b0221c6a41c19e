package dev.kaptan.gateway.node;

import dev.kaptan.service.proxy.BackendResponse;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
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

/** One connection to a node agent or another server, with one HTTP/1.1 request on it. */
final class BackendConnection implements AutoCloseable {

    private static final Duration CONNECT = Duration.ofSeconds(10);

    /** Time to answer the request; what streams after that may be silent for ever. */
    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final Socket socket;
    private final InputStream in;

    private BackendConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream());
    }

    /**
     * Connects and makes sure that it is the node that answers.
     *
     * @param tls null for plain TCP
     * @param nodeName null for a server that need not say who it is
     */
    static BackendConnection open(
            @Nullable SSLContext tls, String host, int port, @Nullable String nodeName)
            throws IOException {
        return open(tls, host, port, nodeName, ANSWER);
    }

    /**
     * As {@link #open(SSLContext, String, int, String)}.
     *
     * @param patience how long the server may be silent before it answers
     */
    static BackendConnection open(
            @Nullable SSLContext tls,
            String host,
            int port,
            @Nullable String nodeName,
            Duration patience)
            throws IOException {
        var socket = tls == null ? new Socket() : tls.getSocketFactory().createSocket();
        try {
            long connect = Math.min(CONNECT.toMillis(), patience.toMillis());
            socket.connect(new InetSocketAddress(host, port), (int) connect);
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.setSoTimeout((int) patience.toMillis());
            if (socket instanceof SSLSocket secured) {
                secured.startHandshake();
                if (nodeName != null) {
                    NodeCertificateVerifier.verify(secured.getSession(), nodeName, host);
                }
            }
            return new BackendConnection(socket);
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Sends a request without a body and reads the head of the answer. */
    BackendResponse get(String target, Map<String, String> headers) throws IOException {
        send("GET", target, headers.entrySet());
        return answer("GET", false);
    }

    /** Sends the head of a request. */
    void send(String method, String target, Collection<Map.Entry<String, String>> headers)
            throws IOException {
        var head = new StringBuilder();
        head.append(method).append(' ').append(checked(target)).append(" HTTP/1.1\r\n");
        headers.forEach(header ->
                head.append(header.getKey())
                        .append(": ")
                        .append(checked(header.getValue()))
                        .append("\r\n"));
        head.append("\r\n");
        var out = socket.getOutputStream();
        out.write(head.toString().getBytes(StandardCharsets.ISO_8859_1));
        out.flush();
    }

    /**
     * Reads the head of the answer.
     *
     * @param patient whether the server may take as long as it likes
     */
    BackendResponse answer(String method, boolean patient) throws IOException {
        if (patient) {
            socket.setSoTimeout(0);
        }
        var answer = BackendResponse.read(method, in);
        socket.setSoTimeout(0);
        return answer;
    }

    /** Nothing that a client sent may end a line and begin a header of its own. */
    private static String checked(String text) {
        if (text.chars().anyMatch(c -> c < ' ' && c != '\t' || c == 0x7f)) {
            throw new IllegalArgumentException("control characters in a request to a node");
        }
        return text;
    }

    /** Has reading fail where nothing comes for that long. */
    void limitSilence(Duration longest) throws IOException {
        socket.setSoTimeout((int) longest.toMillis());
    }

    InputStream in() {
        return in;
    }

    OutputStream out() throws IOException {
        return socket.getOutputStream();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is given up, whatever its state.
            return;
        }
    }
}
