package dev.kaptan.network.http;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * Selects a certificate by the client's server name (SNI, RFC 6066). The handshake fails if no
 * certificate matches the name.
 */
public final class SniKeyManager extends X509ExtendedKeyManager {

    private final Supplier<Map<String, TlsCertificate>> identities;
    private final Function<String, List<String>> names;

    /**
     * Creates the key manager.
     *
     * @param identities the certificates by hostname
     * @param names maps the lowercase SNI name (empty if none was sent) to the hostnames to look up
     *     in {@code identities}, most specific first
     */
    public SniKeyManager(
            Supplier<Map<String, TlsCertificate>> identities,
            Function<String, List<String>> names) {
        this.identities = identities;
        this.names = names;
    }

    /** Returns the hostname under which the best matching certificate is stored, as its alias. */
    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        for (var alias : names.apply(host(engine))) {
            var tlsCertificate = identities.get().get(alias);
            if (tlsCertificate != null) {
                return tlsCertificate.key().getAlgorithm().equals(algorithm(keyType))
                        ? alias
                        : null;
            }
        }
        return null;
    }

    private static String algorithm(String keyType) {
        return keyType.startsWith("EC") ? "EC" : keyType.startsWith("RSA") ? "RSA" : keyType;
    }

    private static String host(SSLEngine engine) {
        if (engine.getHandshakeSession() instanceof ExtendedSSLSession session) {
            for (var name : session.getRequestedServerNames()) {
                if (name instanceof SNIHostName host) {
                    return host.getAsciiName().toLowerCase(Locale.ROOT);
                }
            }
        }
        return "";
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        var tlsCertificate = identities.get().get(alias);
        return tlsCertificate == null
                ? null
                : tlsCertificate.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        var tlsCertificate = identities.get().get(alias);
        return tlsCertificate == null ? null : tlsCertificate.key();
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }
}
