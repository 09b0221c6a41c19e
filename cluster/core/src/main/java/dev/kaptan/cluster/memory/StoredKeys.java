package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.pki.CertificateAuthority;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;

/**
 * The signing keys of a persistent embedded cluster. They are kept beside its objects, so that
 * kubeconfigs and ServiceAccount tokens survive a restart. The API does not serve them.
 */
record StoredKeys(KeyValueStore store) {

    private static final String PREFIX = "/kaptan/embedded-keys/";

    /** Returns the key pair of a name, which the first call generates. */
    KeyPair named(String name) {
        var entry = store.get(PREFIX + name);
        if (entry != null) {
            return decode(entry.value(), name);
        }
        var pair = CertificateAuthority.signingKey();
        var json =
                Json.object()
                        .put("public", pair.getPublic().getEncoded())
                        .put("private", pair.getPrivate().getEncoded());
        return store.put(PREFIX + name, Json.bytes(json), 0)
                        instanceof KeyValueStore.WriteOutcome.Done
                ? pair
                : named(name);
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
