package dev.kaptan.runtime.http;

import dev.kaptan.service.httpclient.Http1Response;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** A connection for one request. Closing it wakes blocked readers and writers. */
final class EngineConnection implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 * 1024;

    private final SocketChannel channel;
    private final InputStream in;
    private final OutputStream out;

    EngineConnection(SocketChannel channel) {
        this.channel = channel;
        this.in = new BufferedInputStream(ChannelStreams.input(channel));
        this.out = ChannelStreams.output(channel);
    }

    /** Sends a complete request. */
    void send(String method, String target, Map<String, String> headers, byte @Nullable [] body)
            throws IOException {
        var head = new StringBuilder(256);
        head.append(method).append(' ').append(target).append(" HTTP/1.1\r\nHost: engine\r\n");
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        if (!headers.containsKey("Upgrade")) {
            head.append("Connection: close\r\n");
        }
        if (body != null || !method.equals("GET")) {
            head.append("Content-Length: ").append(body == null ? 0 : body.length).append("\r\n");
        }
        var request = new BufferedOutputStream(out, BUFFER_BYTES);
        request.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        if (body != null) {
            request.write(body);
        }
        request.flush();
    }

    Http1Response receive(String method) throws IOException {
        return Http1Response.read(method, in);
    }

    /** Returns the output of an upgraded connection; closing it is a half-close. */
    OutputStream out() {
        return out;
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
