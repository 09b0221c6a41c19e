package dev.kaptan.service.tls;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/** A key manager that presents the server's current certificate on each new connection. */
final class ReloadingKeyManager extends X509ExtendedKeyManager {

    /**
     * One version of the server's certificate and key.
     *
     * @param alias a unique alias, so that a handshake gets the key that matches the certificate it
     *     chose
     * @param previous the previous identity, which handshakes in progress may still use
     */
    private record IdentityVersion(
            long number,
            String alias,
            SingleCertificateKeyManager identity,
            @Nullable SingleCertificateKeyManager previous) {

        static IdentityVersion of(
                long number,
                SingleCertificateKeyManager identity,
                @Nullable SingleCertificateKeyManager previous) {
            return new IdentityVersion(number, "identity-" + number, identity, previous);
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
        return known.identity == current.get() ? known : refresh();
    }

    private synchronized IdentityVersion refresh() {
        SingleCertificateKeyManager identity = current.get();
        if (newest.identity != identity) {
            newest = IdentityVersion.of(newest.number + 1, identity, newest.identity);
        }
        return newest;
    }

    private SingleCertificateKeyManager forAlias(String alias) {
        IdentityVersion known = newest;
        return known.previous == null || known.alias.equals(alias)
                ? known.identity
                : known.previous;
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
        return forAlias(alias).getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return forAlias(alias).getPrivateKey(alias);
    }
}
