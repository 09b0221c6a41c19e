package dev.kaptan.service.tls;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;

import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates client TLS contexts from user-supplied PEM CA bundles. */
public final class CaBundleSslContexts {

    private CaBundleSslContexts() {}

    /**
     * Creates a context that verifies the server's certificate against the given name instead of
     * the connection's address.
     *
     * @param authorities PEM CA certificates; empty for the JVM's trust store
     * @throws IllegalArgumentException if the certificates cannot be parsed
     */
    public static SSLContext forServer(String name, String authorities) {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities.isBlank() ? null : store(authorities));
            var trust = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            var context = SSLContext.getInstance("TLS");
            context.init(
                    null,
                    new TrustManager[] {new ServerNameTrustManager(trust, name)},
                    new SecureRandom());
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalArgumentException(
                    "the certificates cannot be read: " + e.getMessage());
        }
    }

    private static @Nullable KeyStore store(String pem)
            throws GeneralSecurityException, IOException {
        var text = new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8));
        var found = CertificateFactory.getInstance("X.509").generateCertificates(text);
        if (found.isEmpty()) {
            throw new IllegalArgumentException("the text has no certificate");
        }
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate authority : found) {
            store.setCertificateEntry("ca-" + store.size(), authority);
        }
        return store;
    }
}
