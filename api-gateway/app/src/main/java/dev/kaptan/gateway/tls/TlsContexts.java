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

/** Makes TLS contexts of PEM files. */
public final class TlsContexts {

    private TlsContexts() {}

    /**
     * For a server that names the authorities of clients and takes any client certificate. Its
     * certificate and the authorities may change; connections that are there keep what they began
     * with.
     */
    public static SSLContext server(
            Supplier<SingleCertificateKeyManager> identity, Supplier<List<X509Certificate>> clientAuthorities) {
        return context(new ReloadingKeyManager(identity), new AcceptAnyClientTrustManager(clientAuthorities));
    }

    /** For a client that shows a certificate and trusts {@code authorities}. */
    public static SSLContext client(Path certificate, Path key, Path authorities) {
        return context(
                SingleCertificateKeyManager.load(certificate, key),
                trustManager(PemFiles.certificates(authorities)));
    }

    /**
     * For a client that shows no certificate.
     *
     * @param authorities PEM certificates; empty for those that the JVM trusts
     * @param server what else is asked of the server's certificate
     * @throws IllegalArgumentException where the authorities cannot be read
     */
    public static SSLContext trusting(
            String authorities, UnaryOperator<X509ExtendedTrustManager> server) {
        return trusting(null, authorities, server);
    }

    /**
     * As {@link #trusting(String, UnaryOperator)}.
     *
     * @param identity what the client shows; null for nothing
     */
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
     * For a client that shows no certificate and asks for none: servers in Pods are reached by
     * addresses that no certificate names.
     */
    public static SSLContext anyServer() {
        return anyServer(null);
    }

    /**
     * As {@link #anyServer()}.
     *
     * @param identity what the client shows; null for nothing
     */
    public static SSLContext anyServer(@Nullable SingleCertificateKeyManager identity) {
        return context(identity, new InsecureTrustManager());
    }

    /** Verifies chains up to any of {@code authorities}, with dates and key usage (PKIX). */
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

    /**
     * @param store null for the authorities that the JVM trusts
     */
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
            throw new IllegalStateException("this JVM offers no TLS", e);
        }
    }
}
