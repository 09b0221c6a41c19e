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
