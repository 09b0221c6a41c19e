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

/** Makes TLS contexts for clients that users give the authorities of a server as text. */
public final class CaBundleSslContexts {

    private CaBundleSslContexts() {}

    /**
     * For a server that is known by name, whatever its address is.
     *
     * @param authorities PEM certificates; empty for those that the JVM trusts
     * @throws IllegalArgumentException where the authorities cannot be read
     */
    public static SSLContext forServer(String name, String authorities) {
        try {
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities.isBlank() ? null : store(authorities));
            var trust = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            var context = SSLContext.getInstance("TLS");
            context.init(
                    null, new TrustManager[] {new ServerNameTrustManager(trust, name)}, new SecureRandom());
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
