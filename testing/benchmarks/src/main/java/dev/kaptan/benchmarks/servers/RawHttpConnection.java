package dev.kaptan.benchmarks.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.Locale;

/**
 * A single-threaded HTTP/1.1 connection (RFC 9112) that keeps only the start of each response. A
 * general-purpose client would use as much CPU as the server, on the same cores, and hide the
 * difference between two servers.
 */
final class RawHttpConnection implements AutoCloseable {

    private static final int KEPT_BYTES = 512;
    private static final int BUFFER_BYTES = 32 * 1024;
    private static final int CHUNKED = -1;
    private static final String LENGTH = "content-length:";

    private final Socket socket;
    private final InputStream input;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final byte[] kept = new byte[KEPT_BYTES];
    private int position;
    private int limit;
    private long bodyBytes;

    /** Is notified of each line of a streamed response. */
    @FunctionalInterface
    interface LineListener {
        /** Called at the end of each line. Returns false to stop reading. */
        boolean onLine();
    }

    /** Thrown when the server returns an error status. */
    static final class HttpStatusException extends IOException {
        private static final long serialVersionUID = 1L;

        HttpStatusException(String message) {
            super(message);
        }
    }

    RawHttpConnection(Socket socket) throws IOException {
        this.socket = socket;
        this.input = socket.getInputStream();
    }

    /** Sends a GET and returns the size of the response body in bytes. */
    long get(String path) throws IOException {
        return send("GET", path, "application/json", "");
    }

    /**
     * Sends a request and returns the size of the response body in bytes.
     *
     * @throws HttpStatusException unless the status is 2xx; the connection stays usable
     */
    long send(String method, String path, String type, String body) throws IOException {
        write(method, path, type, body);
        String status = line();
        long length = headers();
        bodyBytes = 0;
        if (length == CHUNKED) {
            for (long size = chunkSize(); size > 0; size = chunkSize()) {
                skip(size);
                line();
            }
            line();
        } else {
            skip(length);
        }
        if (!status.startsWith("HTTP/1.1 2")) {
            var text = new String(kept, 0, (int) Math.min(bodyBytes, KEPT_BYTES), UTF_8);
            throw new HttpStatusException(method + " " + path + ": " + status + " " + text);
        }
        return bodyBytes;
    }

    /** Reads a watch until the listener returns false. The connection is unusable afterwards. */
    void watch(String path, LineListener lines) throws IOException {
        write("GET", path, "application/json", "");
        String status = line();
        if (headers() != CHUNKED || !status.startsWith("HTTP/1.1 200")) {
            throw new HttpStatusException("GET " + path + ": " + status);
        }
        for (long size = chunkSize(); size > 0; size = chunkSize()) {
            for (long i = 0; i < size; i++) {
                if (next() == '\n' && !lines.onLine()) {
                    return;
                }
            }
            line();
        }
        throw new IOException("the server has ended the watch " + path);
    }

    private void write(String method, String path, String type, String body) throws IOException {
        String request =
                method
                        + " "
                        + path
                        + " HTTP/1.1\r\nHost: localhost\r\nUser-Agent: benchmark\r\n"
                        + "Accept: application/json\r\nContent-Type: "
                        + type
                        + "\r\nContent-Length: "
                        + body.getBytes(UTF_8).length
                        + "\r\n\r\n"
                        + body;
        socket.getOutputStream().write(request.getBytes(UTF_8));
    }

    /** Returns the length of the body, or {@link #CHUNKED}. */
    private long headers() throws IOException {
        long length = CHUNKED;
        for (String header = line(); !header.isEmpty(); header = line()) {
            if (header.toLowerCase(Locale.ROOT).startsWith(LENGTH)) {
                length = Long.parseLong(header.substring(LENGTH.length()).strip());
            }
        }
        return length;
    }

    private long chunkSize() throws IOException {
        return Long.parseLong(line(), 16);
    }

    private void skip(long count) throws IOException {
        for (long left = count; left > 0; ) {
            fill();
            int taken = (int) Math.min(left, limit - position);
            if (bodyBytes < KEPT_BYTES) {
                int at = (int) bodyBytes;
                System.arraycopy(buffer, position, kept, at, Math.min(taken, KEPT_BYTES - at));
            }
            position += taken;
            bodyBytes += taken;
            left -= taken;
        }
    }

    private String line() throws IOException {
        var line = new StringBuilder();
        for (int next = next(); next != '\n'; next = next()) {
            if (next != '\r') {
                line.append((char) next);
            }
        }
        return line.toString();
    }

    private int next() throws IOException {
        fill();
        return buffer[position++] & 0xff;
    }

    private void fill() throws IOException {
        if (position == limit) {
            int read = input.read(buffer);
            if (read < 0) {
                throw new IOException("the server has closed the connection");
            }
            position = 0;
            limit = read;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
