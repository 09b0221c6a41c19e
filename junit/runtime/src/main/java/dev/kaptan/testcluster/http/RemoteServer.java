package dev.kaptan.testcluster.http;

import dev.kaptan.api.engine.server.exchange.BoundedRequestBody;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.http.JettyExchange;

import org.jspecify.annotations.Nullable;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * An API server in another process.
 *
 * @param tls trusts the cluster's CA, and presents the administrator's certificate
 */
public record RemoteServer(URI url, SSLContext tls) {

    /** Every API server's certificate has this name, which the Docker host's may not be. */
    private static final String SERVER_NAME = "localhost";

    /**
     * Relays a request. It ends with an {@link IOException}, because its connection must not be
     * reused.
     *
     * @param user the user to impersonate; null to send the request as the administrator
     */
    public void relay(Exchange exchange, @Nullable String user) throws IOException {
        new RequestRelay(JettyExchange.http1Request(exchange), exchange.rawPath(), user)
                .run(this, BoundedRequestBody.read(exchange));
        throw new EOFException("the response has been relayed");
    }

    Socket connect() throws IOException {
        var plain = new Socket(url.getHost(), url.getPort());
        plain.setTcpNoDelay(true);
        var socket =
                (SSLSocket)
                        tls.getSocketFactory()
                                .createSocket(plain, SERVER_NAME, url.getPort(), true);
        var parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        return socket;
    }
}
