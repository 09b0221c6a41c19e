package dev.kaptan.gateway.tls;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** Presents to each client the server's certificate that is in force when it connects. */
final class ReloadingKeyManager extends X509ExtendedKeyManager {

    /**
     * @param alias of its own, by which a handshake gets the key of the certificate that it chose
     * @param before the one that handshakes may still use which have just begun
     */
    private record IdentityVersion(
            long number, String alias, SingleCertificateKeyManager identity, @Nullable SingleCertificateKeyManager before) {

        static IdentityVersion of(long number, SingleCertificateKeyManager identity, @Nullable SingleCertificateKeyManager before) {
            return new IdentityVersion(number, "identity-" + number, identity, before);
        }
    }

    private final Supplier<SingleCertificateKeyManager> current;
    private volatile IdentityVersion newest;

    ReloadingKeyManager(Supplier<SingleCertificateKeyManager> current) {
        this.current = current;
        this.newest = IdentityVersion.of(0, current.get(), null);
    }

    private IdentityVersion newest() {
        IdentityVersion known = newest;
        return known.identity == current.get() ? known : renew();
    }

    private synchronized IdentityVersion renew() {
        SingleCertificateKeyManager identity = current.get();
        if (newest.identity != identity) {
            newest = IdentityVersion.of(newest.number + 1, identity, newest.identity);
        }
        return newest;
    }

    private SingleCertificateKeyManager named(String alias) {
        IdentityVersion known = newest;
        return known.before == null || known.alias.equals(alias) ? known.identity : known.before;
    }

    private @Nullable String aliasFor(String keyType) {
        IdentityVersion version = newest();
        return version.identity.hasKeyOf(keyType) ? version.alias : null;
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        String alias = aliasFor(keyType);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return null;
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).getPrivateKey(alias);
    }
}
