package dev.kaptan.cli.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/** Probes endpoints without credentials, or with an identity that should not be authorized. */
final class UnauthorizedAccessProbe implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The HTTP/2 client connection preface (RFC 9113, 3.4), with an empty SETTINGS frame. */
    private static final byte[] PREFACE =
            ("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0").getBytes(ISO_8859_1);

    private final SSLContext tls;
    private final HttpClient client;

    /** Creates a probe that presents the given client certificate, or none if null. */
    UnauthorizedAccessProbe(@Nullable SingleCertificateKeyManager identity) {
        tls = TlsContexts.insecure(identity);
        client = EnvironmentProxySelector.NONE.client(tls).connectTimeout(TIMEOUT).build();
    }

    /** Returns whether a GET request succeeds; false if the server does not respond. */
    boolean canGet(URI address) {
        var request = HttpRequest.newBuilder(address).timeout(TIMEOUT).build();
        try {
            return client.send(request, BodyHandlers.discarding()).statusCode() / 100 == 2;
        } catch (IOException rejected) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Returns whether a gRPC server accepts the connection. Waits for a response, because TLS 1.3
     * rejects a missing client certificate only after the handshake.
     */
    boolean canConnectGrpc(InetSocketAddress server) {
        try (var socket =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(server.getHostString(), server.getPort())) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write(PREFACE);
            return socket.getInputStream().read() >= 0;
        } catch (IOException rejected) {
            return false;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
