package dev.kaptan.agent.server;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.helpers.UserException;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.pem.PemContent;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;

import javax.net.ssl.SSLContext;

/** The addresses and protocols of the kubelet API. */
public final class KubeletPort {

    /** As long as the kubelet accepts, because the request line holds the command of an exec. */
    private static final int HEADER_BYTES = 1 << 20;

    private KubeletPort() {}

    public static InetAddress address(AgentProperties properties) {
        try {
            return InetAddress.getByName(properties.listenHost());
        } catch (UnknownHostException e) {
            throw new UserException(
                    "set kaptan.agent.listen to a host:port of this host, '%s' is unknown"
                            .formatted(properties.listenHost()),
                    e);
        }
    }

    /**
     * Returns the node's address on a bridge of the cluster if the agent otherwise listens only on
     * loopback; else null.
     */
    public static @Nullable String bridgeAddress(AgentProperties properties) {
        boolean onBridge =
                properties.address().equals(ProxySettings.bridgeAddress(properties.clusterCidr()))
                        || (properties.engineDir() != null && properties.nodesOnEngine() > 1);
        return address(properties).isLoopbackAddress() && onBridge ? properties.address() : null;
    }

    /**
     * Returns TLS and HTTP/1.1. A client certificate is verified but optional in the handshake, so
     * that {@link KubeletAuthFilter} can explain a rejection.
     */
    public static List<ConnectionFactory> protocols(AgentProperties.Tls files) {
        var tls = new SslContextFactory.Server();
        tls.setSslContext(sslContext(files));
        tls.setWantClientAuth(true);
        var http = http();
        // No SNI host check, because clients use names that the certificate does not list.
        http.addCustomizer(new SecureRequestCustomizer(false));
        var http1 = new HttpConnectionFactory(http);
        return List.of(new SslConnectionFactory(tls, http1.getProtocol()), http1);
    }

    static HttpConfiguration http() {
        var http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(HEADER_BYTES);
        return http;
    }

    private static SSLContext sslContext(AgentProperties.Tls files) {
        try {
            var key = PemContent.load(files.key()).getPrivateKey();
            return TlsContexts.verifyingServer(
                    new SingleCertificateKeyManager(
                            PemContent.load(files.certificate()).getCertificates(),
                            Objects.requireNonNull(key, "no private key")),
                    PemContent.load(files.clientCa()).getCertificates());
        } catch (IOException | RuntimeException e) {
            throw new UserException(
                    "cannot read the PEM files of kaptan.agent.tls: " + e.getMessage(), e);
        }
    }
}
