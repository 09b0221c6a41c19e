package dev.kaptan.agent.handler;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/** Reads the lines of an answer's head: no more than a bound, and no longer than a deadline. */
final class HttpHeaderReader {

    private static final int LONGEST = 1 << 20;

    private final Socket socket;
    private final InputStream in;
    private final long end;
    private final byte[] buffer = new byte[4096];
    private int next;
    private int count;
    private int total;

    /**
     * @param end of {@link System#nanoTime()}
     */
    HttpHeaderReader(Socket socket, long end) throws IOException {
        this.socket = socket;
        this.in = socket.getInputStream();
        this.end = end;
    }

    /** The next line without its end. */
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

    private int read() throws IOException {
        if (next == count) {
            socket.setSoTimeout(HttpProbeClient.left(end));
            next = 0;
            count = in.read(buffer);
            if (count < 0) {
                throw new EOFException("EOF");
            }
        }
        if (++total > LONGEST) {
            throw new IOException(
                    "net/http: server response headers exceeded %d bytes; aborted"
                            .formatted(LONGEST));
        }
        return buffer[next++] & 0xff;
    }
}
