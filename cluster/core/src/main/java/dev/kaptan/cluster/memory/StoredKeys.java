package dev.kaptan.cluster.memory;

import static dev.kaptan.api.engine.storage.encryption.SecretKeyRing.SECRETS;

import dev.kaptan.api.engine.ApiServerConfig.ServiceAccountKeys;
import dev.kaptan.api.engine.server.InMemoryApiServer;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.encryption.SecretKeyRing;
import dev.kaptan.api.engine.storage.encryption.StorageReencryptor;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.helpers.UserException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.stream.Stream;

/**
 * The signing keys of a persistent embedded cluster. They are kept beside its objects, so that
 * kubeconfigs and ServiceAccount tokens survive a restart. The API does not serve them.
 */
record StoredKeys(KeyValueStore store, SecretKeyRing ring) {

    private static final Logger LOG = LoggerFactory.getLogger(StoredKeys.class);
    private static final String PREFIX = "/kaptan/embedded-keys/";
    private static final String SECRETS_PREFIX = "/registry/secrets/";

    /**
     * Encrypts the signing keys and all Secrets as the ring says, and removes their earlier values.
     * Each write stands alone, so the next start completes an interrupted run.
     *
     * @throws UserException before the first write, if a value needs another key
     */
    void reencrypt() {
        var signingKeys = store.list(PREFIX, null, 0, 0).entries();
        Stream.concat(
                        signingKeys.stream(),
                        store.list(SECRETS_PREFIX, null, 0, 0).entries().stream())
                .filter(entry -> !ring.hasKeyOf(entry.value()))
                .findFirst()
                .ifPresent(entry -> {
                    throw new UserException(
                            entry.key()
                                    + " is encrypted with a key that kaptan.cluster.encryption-keys"
                                    + " lacks");
                });
        var objects = new StorageReencryptor(store, ring).run();
        objects.unreadable().forEach(LOG::error);
        var stale =
                signingKeys.stream()
                        .filter(entry -> ring.isStale(SECRETS, entry.key(), entry.value()))
                        .toList();
        // After a conflict, another replica has done the same.
        stale.forEach(entry -> put(entry.key(), open(entry), entry.modRevision()));
        if (objects.rewritten() + stale.size() > 0) {
            store.discardHistory();
            LOG.info(
                    "Rewrote {} Secrets and {} signing keys for the current encryption keys",
                    objects.rewritten(),
                    stale.size());
        }
    }

    private byte[] open(KeyValueStore.Entry entry) {
        return ring.open(SECRETS, entry.key(), entry.value());
    }

    private boolean put(String key, byte[] plain, long modRevision) {
        return store.put(key, ring.seal(SECRETS, key, plain), modRevision)
                instanceof KeyValueStore.WriteOutcome.Done;
    }

    /** Returns the keys of ServiceAccount tokens. */
    ServiceAccountKeys serviceAccounts() {
        var pair = named("service-accounts");
        return new ServiceAccountKeys(
                pair.getPrivate(), pair.getPublic(), InMemoryApiServer.ISSUER);
    }

    /** Returns the key pair of a name, which the first call generates. */
    KeyPair named(String name) {
        var entry = store.get(PREFIX + name);
        if (entry != null) {
            return decode(open(entry), name);
        }
        var pair = CertificateAuthority.signingKey();
        var json =
                Json.object()
                        .put("public", pair.getPublic().getEncoded())
                        .put("private", pair.getPrivate().getEncoded());
        return put(PREFIX + name, Json.bytes(json), 0) ? pair : named(name);
    }

    private static KeyPair decode(byte[] stored, String name) {
        var json = Json.parseObject(stored);
        try {
            var keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new X509EncodedKeySpec(json.path("public").binaryValue())),
                    keys.generatePrivate(
                            new PKCS8EncodedKeySpec(json.path("private").binaryValue())));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the store's key " + PREFIX + name + " is damaged", e);
        }
    }
}
