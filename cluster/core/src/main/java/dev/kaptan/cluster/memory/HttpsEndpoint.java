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

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** A loopback port with a CA of its own, which lives as long as the cluster. */
final class HttpsEndpoint implements AutoCloseable {

    private static final String LOOPBACK = "127.0.0.1";

    private final CertificateAuthority authority;
    private final HttpListener listener;
    private @Nullable String kubeconfig;

    /**
     * @param port 0 for any free one
     * @param handler returns the handler for clients whose certificates the argument verifies
     * @throws UncheckedIOException if the port is in use
     */
    HttpsEndpoint(int port, Function<CertificateAuthenticator, RequestHandler> handler) {
        var now = Instant.now();
        var keys = CertificateAuthority.signingKey();
        authority =
                new CertificateAuthority(
                        X509Certificates.selfSigned("kaptan-ca", keys, now), keys.getPrivate());
        var serving =
                authority.issue(
                        CertificateProfile.server(
                                "kube-apiserver", List.of("localhost"), List.of(LOOPBACK)),
                        now);
        try {
            // JKS stores a key without the slow key derivation of PKCS12.
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    serving.key(),
                    new char[0],
                    new Certificate[] {serving.certificate()});
            var identity = KeyManagerFactory.getInstance("SunX509");
            identity.init(store, new char[0]);
            store.deleteEntry("server");
            store.setCertificateEntry("ca", authority.certificate());
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            var tls = SSLContext.getInstance("TLS");
            tls.init(identity.getKeyManagers(), trust.getTrustManagers(), null);
            var clients =
                    new ClientCertificateVerifier(
                            (X509ExtendedTrustManager) trust.getTrustManagers()[0],
                            Clock.systemUTC());
            listener = HttpListener.https(new ListenAddress(LOOPBACK, port), tls);
            listener.start(handler.apply(clients));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JDK cannot set up TLS", e);
        }
    }

    /** Returns a kubeconfig with a client certificate of the administrator. */
    synchronized String kubeconfig() {
        if (kubeconfig == null) {
            var user = InMemoryApiServer.ADMINISTRATOR.name();
            var client =
                    authority.issue(
                            CertificateProfile.client(user, User.MASTERS_GROUP), Instant.now());
            kubeconfig =
                    new Kubeconfig(
                                    "kaptan",
                                    listener.url(),
                                    PemEncoder.of(authority.certificate()),
                                    user,
                                    PemEncoder.of(client.certificate()),
                                    PemEncoder.of(client.key()))
                            .render();
        }
        return kubeconfig;
    }

    @Override
    public void close() {
        listener.close();
    }
}
