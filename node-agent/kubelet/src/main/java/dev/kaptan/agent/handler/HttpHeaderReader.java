package dev.kaptan.agent.handler;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Reads the header lines of an HTTP response, with a size limit and a deadline. */
final class HttpHeaderReader {

    private static final int MAX_BYTES = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final long deadline;
    private final byte[] buffer = new byte[4096];
    private int next;
    private int count;
    private int total;

    /**
     * @param deadline the deadline, in {@link System#nanoTime()} units
     */
    HttpHeaderReader(Socket socket, long deadline) throws IOException {
        this.socket = socket;
        this.in = socket.getInputStream();
        this.deadline = deadline;
    }

    /** Returns the next line without its terminator. */
    String line() throws IOException {
        var line = new StringBuilder();
        for (int c = read(); c != '\n'; c = read()) {
            line.append((char) c);
        }
        int length = line.length();
        return length > 0 && line.charAt(length - 1) == '\r'
                ? line.substring(0, length - 1)
                : line.toString();
    }

    /** Returns the next bytes as UTF-8 text. */
    String text(int length) throws IOException {
        var bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) read();
        }
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private int read() throws IOException {
        if (next == count) {
            socket.setSoTimeout(HttpProbeClient.remainingMillis(deadline));
            next = 0;
            count = in.read(buffer);
            if (count < 0) {
                throw new EOFException("EOF");
            }
        }
        if (++total > MAX_BYTES) {
            throw new IOException(
                    "net/http: server response headers exceeded %d bytes; aborted"
                            .formatted(MAX_BYTES));
        }
        return buffer[next++] & 0xff;
    }
}
