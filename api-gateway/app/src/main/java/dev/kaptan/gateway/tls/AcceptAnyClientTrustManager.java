package dev.kaptan.gateway.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts every client certificate in the handshake, as upstream's {@code RequestClientCert} does,
 * so that a client with an expired one gets a 401 Status and not a TLS alert. The certificate is
 * worth nothing until the x509 authenticator has verified it.
 */
final class AcceptAnyClientTrustManager extends X509ExtendedTrustManager {

    private final Supplier<List<X509Certificate>> authorities;

    AcceptAnyClientTrustManager(Supplier<List<X509Certificate>> authorities) {
        this.authorities = authorities;
    }

    /** The names that a client picks its certificate by. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.get().toArray(X509Certificate[]::new);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw new CertificateException("only clients are met here");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw new CertificateException("only clients are met here");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("only clients are met here");
    }
}
