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
 * Chooses a certificate by the host that a client names (SNI, RFC 6066). A client of a host without
 * one fails to connect: nothing here could prove who answers.
 */
public final class SniKeyManager extends X509ExtendedKeyManager {

    private final Supplier<Map<String, TlsCertificate>> identities;
    private final Function<String, List<String>> names;

    /**
     * @param identities by the names of hosts
     * @param names by which a host in lower case may be meant, the most specific first; the host is
     *     empty if a client names none
     */
    public SniKeyManager(
            Supplier<Map<String, TlsCertificate>> identities, Function<String, List<String>> names) {
        this.identities = identities;
        this.names = names;
    }

    /** The alias is the key of the map. */
    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        for (var alias : names.apply(host(engine))) {
            var identity = identities.get().get(alias);
            if (identity != null) {
                return identity.key().getAlgorithm().equals(algorithm(keyType)) ? alias : null;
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
        var identity = identities.get().get(alias);
        return identity == null ? null : identity.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        var identity = identities.get().get(alias);
        return identity == null ? null : identity.key();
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
