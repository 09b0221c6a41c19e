package dev.kaptan.network.http;

import dev.kaptan.service.tls.TlsContexts;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

import javax.net.ssl.X509TrustManager;

/**
 * Verifies a backend's certificate chain, and that it has one of the expected subject alternative
 * names. The JDK's own name check knows neither URIs nor several names.
 */
final class BackendTrustManager implements X509TrustManager {

    // The types of GeneralName (RFC 5280, section 4.2.1.6).
    private static final int DNS_NAME = 2;
    private static final int URI_NAME = 6;

    private final X509TrustManager chains;
    private final List<String> names;

    private BackendTrustManager(X509TrustManager chains, List<String> names) {
        this.chains = chains;
        this.names = names;
    }

    static BackendTrustManager of(BackendTls tls) {
        return new BackendTrustManager(
                TlsContexts.trustManager(tls.authorities().isEmpty() ? null : tls.authorities()),
                tls.subjectAltNames().isEmpty()
                        ? List.of(tls.serverName())
                        : tls.subjectAltNames());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        chains.checkServerTrusted(chain, authType);
        var presented = chain[0].getSubjectAlternativeNames();
        if (presented == null || presented.stream().noneMatch(this::isExpected)) {
            throw new CertificateException(
                    "the certificate is not valid for " + String.join(" or ", names));
        }
    }

    private boolean isExpected(List<?> alternativeName) {
        var value = String.valueOf(alternativeName.get(1));
        return switch ((Integer) alternativeName.getFirst()) {
            case DNS_NAME ->
                    names.stream()
                            .filter(name -> !name.contains(":"))
                            .anyMatch(name -> covers(value, name) || covers(name, value));
            case URI_NAME -> value.contains(":") && names.contains(value);
            default -> false;
        };
    }

    /** A wildcard stands for one whole label (RFC 9525, section 6.3). */
    private static boolean covers(String pattern, String host) {
        int dot = host.indexOf('.');
        return pattern.equalsIgnoreCase(host)
                || (dot > 0 && pattern.equalsIgnoreCase("*" + host.substring(dot)));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        throw new CertificateException("only servers are verified");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return chains.getAcceptedIssuers();
    }
}
