package dev.kaptan.service.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Verifies a server certificate against a fixed name instead of the connection's address. This is
 * needed because webhooks and extension API servers are called by Pod IP, not by Service name.
 */
public final class ServerNameTrustManager extends ServerOnlyTrustManager {

    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final X509ExtendedTrustManager authorities;
    private final String name;

    public ServerNameTrustManager(X509ExtendedTrustManager authorities, String name) {
        this.authorities = authorities;
        this.name = name.toLowerCase(Locale.ROOT);
    }

    @Override
    protected void verify(X509Certificate[] chain, String type) throws CertificateException {
        authorities.checkServerTrusted(chain, type);
        Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
        List<String> known =
                names == null
                        ? List.of()
                        : names.stream()
                                .filter(each ->
                                        each.get(0).equals(DNS_NAME)
                                                || each.get(0).equals(IP_ADDRESS))
                                .map(each -> String.valueOf(each.get(1)).toLowerCase(Locale.ROOT))
                                .toList();
        if (known.stream().noneMatch(this::matches)) {
            throw new CertificateException(
                    "x509: certificate is valid for %s, not %s"
                            .formatted(String.join(", ", known), name));
        }
    }

    /** Returns whether a certificate name matches the server name. A wildcard covers one label. */
    private boolean matches(String pattern) {
        int dot = name.indexOf('.');
        return pattern.equals(name)
                || (pattern.startsWith("*.")
                        && dot > 0
                        && pattern.substring(1).equals(name.substring(dot)));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
