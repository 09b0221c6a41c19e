package dev.kaptan.benchmarks.servers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.service.httpclient.Http1Response;

import org.jspecify.annotations.Nullable;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/**
 * A minimal HTTP/1.1 connection (RFC 9112) for one thread. It discards most of each response body.
 * A general-purpose client would use as much CPU as the server and hide the difference between two
 * servers.
 */
final class RawHttpConnection implements AutoCloseable {

    private static final int KEPT_BYTES = 512;
    private static final int BUFFER_BYTES = 32 * 1024;

    private final Socket socket;
    private final String authorization;
    private final InputStream input;
    private final byte[] buffer = new byte[BUFFER_BYTES];

    /** A listener for the lines of a streamed response. */
    @FunctionalInterface
    interface LineListener {
        /** Called at the end of each line. Returns false to stop reading. */
        boolean onLine();
    }

    /** Thrown when the server returns an error status. */
    static final class HttpStatusException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int code;

        HttpStatusException(int code, String message) {
            super(message);
            this.code = code;
        }

        int code() {
            return code;
        }
    }

    /** Wraps a socket. Requests carry the bearer token, if there is one. */
    RawHttpConnection(Socket socket, @Nullable String token) throws IOException {
        this.authorization = token == null ? "" : "Authorization: Bearer " + token + "\r\n";
        this.socket = socket;
        this.input = new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES);
    }

    /** Sends a GET and returns the size of the response body in bytes. */
    long get(String path) throws IOException {
        return send("GET", path, "application/json", "");
    }

    /** Sends a POST with a JSON body. */
    void post(String path, String body) throws IOException {
        send("POST", path, "application/json", body);
    }

    void delete(String path) throws IOException {
        send("DELETE", path, "application/json", "");
    }

    /**
     * Sends a request and returns the size of the response body in bytes.
     *
     * @throws HttpStatusException unless the status is 2xx; the connection stays usable
     */
    long send(String method, String path, String type, String body) throws IOException {
        write(method, path, type, body);
        var response = Http1Response.read(method, input);
        if (response.code() / 100 != 2) {
            var text = new String(response.body().readNBytes(KEPT_BYTES), UTF_8);
            discard(response.body());
            throw new HttpStatusException(
                    response.code(), method + " " + path + ": " + response.code() + " " + text);
        }
        return discard(response.body());
    }

    private long discard(InputStream body) throws IOException {
        long total = 0;
        for (int read = body.read(buffer); read >= 0; read = body.read(buffer)) {
            total += read;
        }
        return total;
    }

    /** Reads a watch until the listener returns false. The connection is unusable afterwards. */
    void watch(String path, LineListener lines) throws IOException {
        write("GET", path, "application/json", "");
        var response = Http1Response.read("GET", input);
        if (response.code() != 200) {
            throw new HttpStatusException(response.code(), "GET " + path + ": " + response.code());
        }
        for (int read = response.body().read(buffer);
                read >= 0;
                read = response.body().read(buffer)) {
            for (int i = 0; i < read; i++) {
                if (buffer[i] == '\n' && !lines.onLine()) {
                    return;
                }
            }
        }
        throw new IOException("the server has ended the watch " + path);
    }

    private void write(String method, String path, String type, String body) throws IOException {
        String request =
                method
                        + " "
                        + path
                        + " HTTP/1.1\r\nHost: localhost\r\nUser-Agent: benchmark\r\n"
                        + authorization
                        + "Accept: application/json\r\nContent-Type: "
                        + type
                        + "\r\nContent-Length: "
                        + body.getBytes(UTF_8).length
                        + "\r\n\r\n"
                        + body;
        socket.getOutputStream().write(request.getBytes(UTF_8));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
