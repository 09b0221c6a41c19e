package dev.kaptan.cli.check;

import dev.kaptan.gateway.tls.SingleCertificateKeyManager;
import dev.kaptan.gateway.tls.TlsContexts;
import static java.nio.charset.StandardCharsets.ISO_8859_1;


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

/** Knocks at servers as somebody who has no business there. */
final class AnonymousProbe implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How a client of HTTP/2 begins (RFC 9113, 3.4), with empty settings. */
    private static final byte[] PREFACE =
            ("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + "\0\0\0\4\0\0\0\0\0").getBytes(ISO_8859_1);

    private final SSLContext tls;
    private final HttpClient client;

    /**
     * @param identity null for nobody
     */
    AnonymousProbe(@Nullable SingleCertificateKeyManager identity) {
        tls = TlsContexts.anyServer(identity);
        client = HttpClient.newBuilder().sslContext(tls).connectTimeout(PATIENCE).build();
    }

    /** Whether a server shows something. One that does not answer shows nothing. */
    boolean see(URI address) {
        var request = HttpRequest.newBuilder(address).timeout(PATIENCE).build();
        try {
            return client.send(request, BodyHandlers.discarding()).statusCode() / 100 == 2;
        } catch (IOException refused) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Whether a server of gRPC talks. With TLS 1.3 it refuses a client without a certificate only
     * after the handshake.
     */
    boolean talkTo(InetSocketAddress server) {
        try (var socket =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(server.getHostString(), server.getPort())) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout((int) PATIENCE.toMillis());
            socket.getOutputStream().write(PREFACE);
            return socket.getInputStream().read() >= 0;
        } catch (IOException refused) {
            return false;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
