package dev.kaptan.testcluster.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.api.http.WebSocketStream;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request to a remote API server, with its credentials. It then copies bytes in both
 * directions until one side closes, so watches, WebSockets and SPDY pass unchanged.
 */
record RequestRelay(Request request, String rawPath, @Nullable String user) {

    private static final int BUFFER_BYTES = 16 * 1024;

    /** An empty ping frame (RFC 6455, section 5.5.2). */
    private static final byte[] PING = {(byte) 0x89, 0};

    /** Returns when the response has ended. The caller must close the client's connection. */
    void run(RemoteServer remote, byte[] body) throws IOException {
        try (var server = remote.connect()) {
            server.getOutputStream().write(head(body.length).getBytes(ISO_8859_1));
            server.getOutputStream().write(body);
            var statusLine = readLine(server.getInputStream());
            boolean upgraded = statusLine.startsWith("HTTP/1.1 101");
            // The next request needs its own route, so it must not reuse this connection.
            write(
                    ByteBuffer.wrap(
                            (upgraded ? statusLine : statusLine + "Connection: close\r\n")
                                    .getBytes(ISO_8859_1)));
            var toServer = upgraded ? server.getOutputStream() : OutputStream.nullOutputStream();
            var clientSent = new CountDownLatch(1);
            BlockingIoThreads.builder()
                    .name("kaptan-relay")
                    .start(() -> copyFromClient(toServer, server, clientSent));
            if (upgraded && request.getHeaders().contains(HttpHeader.UPGRADE, "websocket")) {
                completeHandshake(server.getInputStream(), clientSent);
            }
            copyToClient(server);
        }
    }

    /**
     * Copies the headers, and waits for the client as {@link WebSocketStream} does without TLS. The
     * server ignores the pong.
     */
    private void completeHandshake(InputStream server, CountDownLatch clientSent)
            throws IOException {
        String line;
        do {
            line = readLine(server);
            write(ISO_8859_1.encode(line));
        } while (!line.isBlank());
        write(ByteBuffer.wrap(PING));
        try {
            clientSent.await(WebSocketStream.PONG_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the server is stopping");
        }
    }

    private static String readLine(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = 0; next != '\n'; line.append((char) next)) {
            next = in.read();
            if (next < 0) {
                throw new EOFException("the API server closed the connection");
            }
        }
        return line.toString();
    }

    private String head(int bodyLength) {
        var query = request.getHttpURI().getQuery();
        var head = new StringBuilder(request.getMethod()).append(' ').append(rawPath);
        head.append(query == null ? "" : "?" + query).append(" HTTP/1.1\r\n");
        headers(bodyLength).forEach(field -> head.append(field).append("\r\n"));
        return head.append("\r\n").toString();
    }

    private HttpFields headers(int bodyLength) {
        var headers =
                HttpFields.build(
                                request.getHeaders(),
                                EnumSet.of(HttpHeader.TRANSFER_ENCODING, HttpHeader.EXPECT))
                        .put(HttpHeader.CONTENT_LENGTH, bodyLength);
        // The JDK's client offers HTTP/2 on every plain connection.
        if (!headers.contains(HttpHeader.UPGRADE) || headers.contains(HttpHeader.UPGRADE, "h2c")) {
            headers.remove(EnumSet.of(HttpHeader.UPGRADE, HttpHeader.HTTP2_SETTINGS))
                    .put(HttpHeader.CONNECTION, "close");
        }
        return user == null ? headers : headers.put("Impersonate-User", user);
    }

    private EndPoint client() {
        return request.getConnectionMetaData().getConnection().getEndPoint();
    }

    private void copyToClient(Socket server) throws IOException {
        var bytes = new byte[BUFFER_BYTES];
        for (int count; (count = server.getInputStream().read(bytes)) >= 0; ) {
            write(ByteBuffer.wrap(bytes, 0, count));
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        try (var written = Blocker.callback()) {
            client().write(written, bytes);
            written.block();
        }
    }

    private void copyFromClient(OutputStream out, Socket server, CountDownLatch sent) {
        var buffer = BufferUtil.allocate(BUFFER_BYTES);
        try (server) {
            for (int count; (count = client().fill(buffer)) >= 0; BufferUtil.clear(buffer)) {
                if (count > 0) {
                    sent.countDown();
                    BufferUtil.writeTo(buffer, out);
                } else {
                    try (var readable = Blocker.callback()) {
                        client().fillInterested(readable);
                        readable.block();
                    }
                }
            }
        } catch (IOException closed) {
            // Closing the socket has ended the other direction too.
        }
    }
}
