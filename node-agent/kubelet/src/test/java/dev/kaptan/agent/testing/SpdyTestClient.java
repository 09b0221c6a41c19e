package dev.kaptan.agent.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.runtime.spdy.SpdySession;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** A client of the kubelet's API that upgrades its connection to SPDY/3.1, as client-go does. */
public final class SpdyTestClient implements AutoCloseable {

    private final SSLSocket socket;
    private final String head;
    private final SpdySession frames;
    private final Map<Integer, StreamResponse> responses = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> disconnected = new CompletableFuture<>();

    /** The data received on one stream; complete once the server has closed the stream. */
    private static final class StreamResponse {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final CompletableFuture<String> complete = new CompletableFuture<>();
    }

    private SpdyTestClient(SSLSocket socket, String request) throws IOException {
        this.socket = socket;
        this.frames =
                new SpdySession(
                        bytes -> socket.getOutputStream().write(bytes.array(), 0, bytes.limit()));
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        this.head = head(socket.getInputStream());
    }

    /**
     * @param protocols a value of {@code X-Stream-Protocol-Version}, or empty for no such header
     */
    public static SpdyTestClient post(SSLContext tls, String url, String protocols)
            throws IOException {
        var uri = URI.create(url);
        var socket = (SSLSocket) tls.getSocketFactory().createSocket(uri.getHost(), uri.getPort());
        var target = uri.getRawPath() + (uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
        var client =
                new SpdyTestClient(
                        socket,
                        "POST "
                                + target
                                + " HTTP/1.1\r\nHost: node\r\nContent-Length: 0\r\n"
                                + "Connection: Upgrade\r\nUpgrade: SPDY/3.1\r\n"
                                + (protocols.isEmpty()
                                        ? ""
                                        : "X-Stream-Protocol-Version: " + protocols + "\r\n")
                                + "\r\n");
        if (client.head.startsWith("HTTP/1.1 101")) {
            Thread.ofVirtual().start(client::read);
        }
        return client;
    }

    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        for (int c = in.read(); c >= 0; c = in.read()) {
            head.append((char) c);
            if (head.toString().endsWith("\r\n\r\n")) {
                return head.toString();
            }
        }
        throw new IOException("the server hung up after: " + head);
    }

    /** Returns the status line and headers of the response. */
    public String head() {
        return head;
    }

    private void read() {
        var buffer = new byte[8192];
        try {
            var in = socket.getInputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                frames.receive(ByteBuffer.wrap(buffer, 0, read), new ResponseCollector());
            }
        } catch (SocketTimeoutException e) {
            disconnected.complete(false);
        } catch (IOException e) {
            responses
                    .values()
                    .forEach(streamResponse -> streamResponse.complete.completeExceptionally(e));
        }
        disconnected.complete(true);
        var early = new IOException("the connection ended before the stream");
        responses
                .values()
                .forEach(streamResponse -> streamResponse.complete.completeExceptionally(early));
    }

    private final class ResponseCollector implements SpdySession.FrameListener {
        @Override
        public void data(int stream, ByteBuffer bytes) {
            response(stream).bytes.write(bytes.array(), 0, bytes.limit());
        }

        @Override
        public void ended(int stream) {
            response(stream).complete.complete(response(stream).bytes.toString(ISO_8859_1));
        }

        @Override
        public void reset(int stream) {
            response(stream).complete.complete("reset");
        }
    }

    private StreamResponse response(int stream) {
        return responses.computeIfAbsent(stream, number -> new StreamResponse());
    }

    /** Opens a stream; {@code headers} are alternating names and values. */
    public int open(String type, String... headers) throws IOException {
        var all = new ConcurrentHashMap<>(Map.of("streamtype", type));
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        int stream = frames.open(all);
        response(stream);
        return stream;
    }

    public void write(int stream, String text) throws IOException {
        frames.write(stream, text.getBytes(ISO_8859_1), 0, text.length());
    }

    public void end(int stream) throws IOException {
        frames.end(stream);
    }

    /** Sends raw bytes that are not a stream frame. */
    public void writeRaw(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Returns whether the server closes the connection before its stream creation timeout. */
    public boolean isDisconnected() {
        return disconnected.completeOnTimeout(false, 20, TimeUnit.SECONDS).join();
    }

    /** Returns all data of a stream once the server has closed it, or "reset". */
    public String readAll(int stream) throws Exception {
        return response(stream).complete.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
