package dev.kaptan.benchmarks.servers;

import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;

import io.fabric8.kubernetes.client.internal.SSLUtils;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;

import javax.net.ssl.SSLContext;

/** An API server's address and the credentials of a client: a certificate or a token. */
record ApiServerEndpoint(String host, int port, SSLContext tls, @Nullable String token) {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** An attempt on a closed port costs the server nothing. */
    private static final Duration PAUSE_WHILE_CLOSED = Duration.ofMillis(5);

    static ApiServerEndpoint of(int port, Path kubeconfig) throws IOException {
        return of(port, kubeconfig, null);
    }

    /** Uses the kubeconfig's client certificate only if there is no token. */
    static ApiServerEndpoint of(int port, Path kubeconfig, @Nullable String token)
            throws IOException {
        try (var client =
                KubernetesClientFactory.open(new Credentials.Kubeconfig(kubeconfig), "benchmark")) {
            var config = client.getConfiguration();
            var tls = SSLContext.getInstance("TLS");
            tls.init(
                    token == null ? SSLUtils.keyManagers(config) : null,
                    SSLUtils.trustManagers(config),
                    null);
            return new ApiServerEndpoint("127.0.0.1", port, tls, token);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificates of " + kubeconfig + " cannot be used", e);
        }
    }

    ApiServerEndpoint at(String otherHost) {
        return new ApiServerEndpoint(otherHost, port, tls, token);
    }

    RawHttpConnection connect() throws IOException {
        var socket = tls.getSocketFactory().createSocket(host, port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return new RawHttpConnection(socket, token);
    }

    /** Retries a GET until it returns 2xx, and returns the response size. */
    long await(String path) throws IOException, InterruptedException {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            try (var connection = connect()) {
                return connection.get(path);
            } catch (IOException notYet) {
                if (System.nanoTime() > end) {
                    throw notYet;
                }
                Thread.sleep(notYet instanceof ConnectException ? PAUSE_WHILE_CLOSED : PAUSE);
            }
        }
    }
}
