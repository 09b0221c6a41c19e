package dev.kaptan.service.tls;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates TLS contexts for servers and clients. */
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

    /** Creates a context for a server that asks for no client certificate. */
    public static SSLContext server(KeyManager identity) {
        return context(identity, new AcceptAnyClientTrustManager(List::of));
    }

    /** Creates a server context that fails the handshake for a certificate of any other CA. */
    public static SSLContext verifyingServer(
            SingleCertificateKeyManager identity, List<X509Certificate> clientAuthorities) {
        return context(identity, trustManager(clientAuthorities));
    }

    /** Creates a client context, which presents a certificate if it has an identity. */
    public static SSLContext client(
            @Nullable SingleCertificateKeyManager identity, TrustManager servers) {
        return context(identity, servers);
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
     * Returns a PKIX trust manager that verifies chains, including validity dates and key usage.
     *
     * @param authorities null for the {@link SystemAuthorities}
     */
    public static X509ExtendedTrustManager trustManager(
            @Nullable Collection<? extends Certificate> authorities) {
        return authorities == null ? SystemAuthorities.trustManager() : pkix(authorities);
    }

    /**
     * @param authorities null for the JVM's CAs
     */
    static X509ExtendedTrustManager pkix(@Nullable Collection<? extends Certificate> authorities) {
        try {
            KeyStore store = null;
            if (authorities != null) {
                store = KeyStore.getInstance("PKCS12");
                store.load(null, null);
                for (var authority : authorities) {
                    store.setCertificateEntry("ca-" + store.size(), authority);
                }
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException e) {
            throw new UserException("cannot trust the given authorities", e);
        }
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
