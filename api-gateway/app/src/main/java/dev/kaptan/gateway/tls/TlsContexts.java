package dev.kaptan.gateway.tls;

import dev.kaptan.service.tls.InsecureTrustManager;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates TLS contexts from PEM files. */
public final class TlsContexts {

    private TlsContexts() {}

    /**
     * Creates a server context that advertises the client CAs and accepts any client certificate.
     * The certificate and CAs may change, which does not affect existing connections.
     */
    public static SSLContext server(
            Supplier<SingleCertificateKeyManager> identity,
            Supplier<List<X509Certificate>> clientAuthorities) {
        return context(
                new ReloadingKeyManager(identity),
                new AcceptAnyClientTrustManager(clientAuthorities));
    }

    /** Creates a client context that presents a certificate and trusts {@code authorities}. */
    public static SSLContext client(Path certificate, Path key, Path authorities) {
        return context(
                SingleCertificateKeyManager.load(certificate, key),
                trustManager(PemFiles.certificates(authorities)));
    }

    /**
     * Creates a client context without a client certificate.
     *
     * @param authorities PEM certificates, or empty for the JVM's trust store
     * @param server adds further checks of the server's certificate
     * @throws IllegalArgumentException if the CAs cannot be parsed
     */
    public static SSLContext trusting(
            String authorities, UnaryOperator<X509ExtendedTrustManager> server) {
        return trusting(null, authorities, server);
    }

    /** Like {@link #trusting(String, UnaryOperator)}, with an optional client certificate. */
    public static SSLContext trusting(
            @Nullable SingleCertificateKeyManager identity,
            String authorities,
            UnaryOperator<X509ExtendedTrustManager> server) {
        return context(
                identity,
                server.apply(
                        authorities.isBlank()
                                ? trustManager((KeyStore) null)
                                : trustManager(PemFiles.certificates(authorities))));
    }

    /**
     * Creates a client context that neither presents nor verifies certificates, because servers in
     * Pods are reached at addresses that no certificate lists.
     */
    public static SSLContext insecure() {
        return insecure(null);
    }

    /** Like {@link #insecure()}, with an optional client certificate. */
    public static SSLContext insecure(@Nullable SingleCertificateKeyManager identity) {
        return context(identity, new InsecureTrustManager());
    }

    /**
     * Returns a PKIX trust manager that verifies chains against {@code authorities}, including
     * validity dates and key usage.
     */
    public static X509ExtendedTrustManager trustManager(List<X509Certificate> authorities) {
        try {
            var store = emptyStore();
            for (int i = 0; i < authorities.size(); i++) {
                store.setCertificateEntry("ca-" + i, authorities.get(i));
            }
            return trustManager(store);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException("cannot trust the given authorities", e);
        }
    }

    /** Returns a PKIX trust manager for the store, or for the JVM's CAs if it is null. */
    private static X509ExtendedTrustManager trustManager(@Nullable KeyStore store) {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("cannot trust the given authorities", e);
        }
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static SSLContext context(@Nullable KeyManager identity, TrustManager trust) {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(
                    identity == null ? null : new KeyManager[] {identity},
                    new TrustManager[] {trust},
                    new SecureRandom());
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support TLS", e);
        }
    }
}
