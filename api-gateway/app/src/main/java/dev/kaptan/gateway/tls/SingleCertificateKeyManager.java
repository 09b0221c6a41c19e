package dev.kaptan.gateway.tls;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Map;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A key manager with a single certificate. It avoids a {@code KeyStore}, which would spend 20,000
 * hashing rounds at startup to protect a key that is in memory anyway.
 */
public final class SingleCertificateKeyManager extends X509ExtendedKeyManager {

    private static final String ALIAS = "identity";

    /** The signature algorithm for each key type. */
    private static final Map<String, String> SIGNATURES =
            Map.of("EC", "SHA256withECDSA", "RSA", "SHA256withRSA", "EdDSA", "EdDSA");

    private final X509Certificate[] chain;
    private final PrivateKey key;

    private SingleCertificateKeyManager(X509Certificate[] chain, PrivateKey key) {
        this.chain = chain;
        this.key = key;
    }

    public static SingleCertificateKeyManager load(Path certificate, Path key) {
        return new SingleCertificateKeyManager(
                PemFiles.certificates(certificate).toArray(X509Certificate[]::new),
                PemFiles.privateKey(key));
    }

    /**
     * Like {@link #load}, but verifies that the key matches the certificate, because a rotation may
     * have replaced only one of the files so far.
     *
     * @throws IllegalArgumentException if they do not match
     */
    public static SingleCertificateKeyManager loadPair(Path certificate, Path key) {
        SingleCertificateKeyManager identity = load(certificate, key);
        if (!identity.keyMatchesCertificate()) {
            throw new IllegalArgumentException(
                    "the key in " + key + " does not match the certificate in " + certificate);
        }
        return identity;
    }

    private boolean keyMatchesCertificate() {
        String algorithm = SIGNATURES.get(key.getAlgorithm());
        if (algorithm == null) {
            return true;
        }
        try {
            var signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(chain[0].getPublicKey());
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Creates a key manager from PEM text. */
    public static SingleCertificateKeyManager of(String certificates, String key) {
        return new SingleCertificateKeyManager(
                PemFiles.certificates(certificates).toArray(X509Certificate[]::new),
                PemFiles.privateKey(key));
    }

    boolean hasKeyOf(String type) {
        return type.equals(key.getAlgorithm());
    }

    private @Nullable String aliasFor(String keyType) {
        return hasKeyOf(keyType) ? ALIAS : null;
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
    public String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, SSLEngine engine) {
        return ALIAS;
    }

    @Override
    public String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        return ALIAS;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chain.clone();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return key;
    }
}
