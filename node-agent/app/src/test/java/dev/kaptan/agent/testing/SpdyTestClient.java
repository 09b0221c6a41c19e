package dev.kaptan.agent.testing;

import dev.kaptan.runtime.spdy.SpdySession;
import static java.nio.charset.StandardCharsets.ISO_8859_1;


import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.net.URI;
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
    private final Map<Integer, StreamResponse> answers = new ConcurrentHashMap<>();
    private final CompletableFuture<Boolean> cutOff = new CompletableFuture<>();

    /** What came on one stream; complete when the other side has ended it. */
    private static final class StreamResponse {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final CompletableFuture<String> whole = new CompletableFuture<>();
    }

    private SpdyTestClient(SSLSocket socket, String request) throws IOException {
        this.socket = socket;
        this.frames = new SpdySession(bytes -> socket.getOutputStream().write(bytes));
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

    /** The answer to the request, up to its body. */
    public String head() {
        return head;
    }

    private void read() {
        var buffer = new byte[8192];
        try {
            var in = socket.getInputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                frames.receive(buffer, read, new ResponseCollector());
            }
        } catch (SocketTimeoutException e) {
            cutOff.complete(false);
        } catch (IOException e) {
            answers.values().forEach(answer -> answer.whole.completeExceptionally(e));
        }
        cutOff.complete(true);
        var early = new IOException("the connection ended before the stream");
        answers.values().forEach(answer -> answer.whole.completeExceptionally(early));
    }

    private final class ResponseCollector implements SpdySession.FrameListener {
        @Override
        public void data(int stream, byte[] bytes) {
            answer(stream).bytes.writeBytes(bytes);
        }

        @Override
        public void ended(int stream) {
            answer(stream).whole.complete(answer(stream).bytes.toString(ISO_8859_1));
        }

        @Override
        public void reset(int stream) {
            answer(stream).whole.complete("reset");
        }
    }

    private StreamResponse answer(int stream) {
        return answers.computeIfAbsent(stream, number -> new StreamResponse());
    }

    /** Opens a stream; {@code headers} are names and values in turn. */
    public int open(String type, String... headers) throws IOException {
        var all = new ConcurrentHashMap<>(Map.of("streamtype", type));
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        int stream = frames.open(all);
        answer(stream);
        return stream;
    }

    public void say(int stream, String text) throws IOException {
        frames.write(stream, text.getBytes(ISO_8859_1), 0, text.length());
    }

    public void end(int stream) throws IOException {
        frames.end(stream);
    }

    /** Sends bytes that are no frame of a stream. */
    public void sayRaw(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
    }

    /** Whether the other side ends the connection before it does so for want of streams. */
    public boolean isCutOff() {
        return cutOff.completeOnTimeout(false, 20, TimeUnit.SECONDS).join();
    }

    /** All that came on a stream, once the other side has ended it; or "reset". */
    public String whole(int stream) throws Exception {
        return answer(stream).whole.get(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
