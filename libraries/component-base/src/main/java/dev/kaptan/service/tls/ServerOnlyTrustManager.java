package dev.kaptan.service.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Base class for trust managers that verify only server certificates. All {@code
 * checkServerTrusted} overloads call {@link #verify}.
 */
public abstract class ServerOnlyTrustManager extends X509ExtendedTrustManager {

    /**
     * Verifies the server's certificate chain.
     *
     * @param type the key exchange algorithm, as JSSE names it
     * @throws CertificateException if the server is not trusted
     */
    protected abstract void verify(X509Certificate[] chain, String type)
            throws CertificateException;

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        verify(chain, type);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        verify(chain, type);
    }

    @Override
    public final void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        verify(chain, type);
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type)
            throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
            throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public final void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
            throws CertificateException {
        checkClientTrusted(chain, type);
    }
}
