package dev.kaptan.service.tls;

import java.security.cert.X509Certificate;

/**
 * Accepts any server certificate. Used for probes, when users disable verification, and when the
 * response is verified by other means.
 */
final class InsecureTrustManager extends ServerOnlyTrustManager {

    @Override
    protected void verify(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
