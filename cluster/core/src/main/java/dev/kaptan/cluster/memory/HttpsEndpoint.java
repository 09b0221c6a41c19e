package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.authentication.ClientCertificateVerifier;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.CertificateProfile;
import dev.kaptan.cluster.pki.Kubeconfig;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.cluster.pki.X509Certificates;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.service.tls.SingleCertificateKeyManager;
import dev.kaptan.service.tls.TlsContexts;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.security.KeyPair;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** A loopback port with a CA of its own, which lives as long as the cluster. */
public final class HttpsEndpoint implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";

    private final CertificateAuthority authority;
    private final HttpListener listener;
    private @Nullable String kubeconfig;

    /**
     * @param port 0 for any free one
     * @param handler returns the handler for clients whose certificates the argument verifies
     * @throws UncheckedIOException if the port is in use
     */
    public HttpsEndpoint(int port, Function<CertificateAuthenticator, RequestHandler> handler) {
        this(port, CertificateAuthority.signingKey(), handler);
    }

    /** Like the other constructor, with the keys of the CA. */
    HttpsEndpoint(
            int port, KeyPair keys, Function<CertificateAuthenticator, RequestHandler> handler) {
        var now = Instant.now();
        authority =
                new CertificateAuthority(
                        X509Certificates.selfSigned("kaptan-ca", keys, now), keys.getPrivate());
        var serving =
                authority.issue(
                        CertificateProfile.server(
                                "kube-apiserver", List.of("localhost"), List.of(LOOPBACK)),
                        now);
        var identity =
                new SingleCertificateKeyManager(List.of(serving.certificate()), serving.key());
        var trusted = List.of(authority.certificate());
        listener =
                HttpListener.https(
                        new ListenAddress(LOOPBACK, port),
                        TlsContexts.server(() -> identity, () -> trusted));
        listener.start(
                handler.apply(
                        new ClientCertificateVerifier(
                                TlsContexts.trustManager(trusted), Clock.systemUTC())));
    }

    /** An RSA key takes up to a second, so the clusters of a JVM each certify the same one. */
    private static final class ClientKey {
        static final KeyPair PAIR = CertificateAuthority.newKeyPair(CertificateProfile.KeyType.RSA);
    }

    /** Returns a kubeconfig with a client certificate of the administrator. */
    synchronized String kubeconfig() {
        if (kubeconfig == null) {
            kubeconfig =
                    kubeconfig(
                            CertificateProfile.client(
                                    InMemoryApiServer.ADMINISTRATOR.name(), User.MASTERS_GROUP),
                            "default");
        }
        return kubeconfig;
    }

    /** Returns a kubeconfig with a new client certificate. */
    public String kubeconfig(CertificateProfile user, String namespace) {
        var client =
                user.keyType() == CertificateProfile.KeyType.RSA
                        ? authority.issue(user, ClientKey.PAIR, Instant.now())
                        : authority.issue(user, Instant.now());
        return new Kubeconfig(
                        "kaptan",
                        listener.url(),
                        PemEncoder.of(authority.certificate()),
                        user.commonName(),
                        PemEncoder.of(client.certificate()),
                        PemEncoder.of(client.key()))
                .render(namespace);
    }

    public int port() {
        return listener.port();
    }

    public CertificateAuthority authority() {
        return authority;
    }

    @Override
    public void close() {
        listener.close();
    }
}
