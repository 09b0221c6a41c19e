package dev.kaptan.gateway;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Sends raw HTTP requests that no well-behaved client would send. */
final class RawHttpsClient {

    private final SSLContext tls;
    private final int port;

    RawHttpsClient(TestGateway gateway, String subject) {
        tls = gateway.tls(gateway.pki.client(subject));
        port = gateway.port();
    }

    /** Posts a body without regard to the response. Returns the bytes that the server took. */
    long upload(String path, int bytes) throws IOException {
        var head = "POST " + path + " HTTP/1.1\r\nHost: a\r\nContent-Length: " + bytes + "\r\n\r\n";
        var part = new byte[1 << 16];
        long sent = 0;
        try (var socket = tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            try {
                for (; sent < bytes; sent += part.length) {
                    socket.getOutputStream().write(part);
                }
            } catch (IOException closed) {
                // The count shows where.
            }
        }
        return sent;
    }

    /** Sends the request and returns the first bytes of the response. */
    String exchange(String request) throws IOException {
        try (var socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            try {
                socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                socket.getOutputStream().flush();
            } catch (IOException rejected) {
                // The server responded before the whole request was sent.
            }
            var buffer = new byte[8192];
            int read = socket.getInputStream().read(buffer);
            return new String(buffer, 0, Math.max(0, read), StandardCharsets.US_ASCII);
        }
    }
}
