package dev.kaptan.api.engine.server.authentication;

import dev.kaptan.api.engine.server.exchange.AuthenticatedUser;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/** Authenticates client certificates. */
@FunctionalInterface
public interface CertificateAuthenticator {

    /** Ignores all certificates. */
    CertificateAuthenticator NONE = chain -> null;

    /**
     * Verifies a chain, which is not empty.
     *
     * @return null if it is valid but names no user; as in upstream, that counts as no credentials
     * @throws CertificateException if it is invalid
     */
    @Nullable AuthenticatedUser authenticate(List<X509Certificate> chain)
            throws CertificateException;
}
