package dev.kaptan.service.tls;

import dev.kaptan.helpers.UserException;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;

import javax.net.ssl.SSLContext;

/** Creates client TLS contexts from user-supplied PEM CA bundles. */
public final class CaBundleSslContexts {

    private CaBundleSslContexts() {}

    /**
     * Creates a context that verifies the server's certificate against the given name instead of
     * the connection's address.
     *
     * @param authorities PEM CA certificates; empty for the system's CAs
     * @throws UserException if the certificates cannot be parsed
     */
    public static SSLContext forServer(String name, String authorities) {
        var trust = TlsContexts.trustManager(authorities.isBlank() ? null : parse(authorities));
        return TlsContexts.client(null, new ServerNameTrustManager(trust, name));
    }

    private static Collection<? extends Certificate> parse(String pem) {
        try {
            var text = new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8));
            var found = CertificateFactory.getInstance("X.509").generateCertificates(text);
            if (found.isEmpty()) {
                throw new UserException("the text has no certificate");
            }
            return found;
        } catch (GeneralSecurityException e) {
            throw new UserException("the certificates cannot be read: " + e.getMessage(), e);
        }
    }
}
