package dev.kaptan.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Shows how a server begins a WebSocket, to a client that never responds to a ping. */
public final class WebSocketProbe {
    public static final int TEXT = 1;
    public static final int PING = 9;

    private static final String HANDSHAKE =
            """
            GET %s?%s HTTP/1.1\r
            Host: %s\r
            Connection: Upgrade\r
            Upgrade: websocket\r
            Sec-WebSocket-Version: 13\r
            Sec-WebSocket-Key: MDEyMzQ1Njc4OWFiY2RlZg==\r
            \r
            """;

    private WebSocketProbe() {}

    /**
     * @param delay the time since the request
     */
    public record Frame(int opcode, Duration delay) {}

    /**
     * Returns the frames up to the first that has a payload. The URL is plain HTTP with a query.
     */
    public static List<Frame> firstFrames(URI url) throws IOException {
        try (var socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(60_000);
            long start = System.nanoTime();
            socket.getOutputStream()
                    .write(
                            HANDSHAKE
                                    .formatted(
                                            url.getRawPath(), url.getRawQuery(), url.getAuthority())
                                    .getBytes(ISO_8859_1));
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
            var head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
            if (!head.get(0).startsWith("HTTP/1.1 101")) {
                throw new IOException("the server refused the handshake: " + head);
            }
            var frames = new ArrayList<Frame>();
            do {
                frames.add(new Frame(in.read() & 0xf, Duration.ofNanos(System.nanoTime() - start)));
            } while (in.read() == 0);
            return frames;
        }
    }
}
