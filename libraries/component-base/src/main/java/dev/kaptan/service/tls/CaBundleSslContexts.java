package dev.kaptan.service.tls;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.helpers.UserException;

import java.security.cert.Certificate;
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
        var found = PemBlock.certificates(pem);
        if (found.isEmpty()) {
            throw new UserException("the text has no certificate that can be read");
        }
        return found;
    }
}
