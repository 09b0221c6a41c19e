package dev.kaptan.service.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Accepts every client certificate during the handshake, like upstream's {@code RequestClientCert},
 * so that an expired one gets a 401 Status instead of a TLS alert. The certificate is untrusted
 * until the X.509 authenticator has verified it.
 */
final class AcceptAnyClientTrustManager extends X509ExtendedTrustManager {

    private final Supplier<List<X509Certificate>> authorities;

    AcceptAnyClientTrustManager(Supplier<List<X509Certificate>> authorities) {
        this.authorities = authorities;
    }

    /** Returns the CAs that a client uses to choose its certificate. */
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
        throw new CertificateException("this trust manager does not verify servers");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        throw new CertificateException("this trust manager does not verify servers");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        throw new CertificateException("this trust manager does not verify servers");
    }
}
