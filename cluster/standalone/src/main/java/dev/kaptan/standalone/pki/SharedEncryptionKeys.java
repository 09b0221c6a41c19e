package dev.kaptan.standalone.pki;

import static dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor.keyNamesIn;
import static dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor.withKeysOf;
import static dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor.writingKeyNamesIn;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;

/**
 * Distributes the encryption configuration to the control plane nodes through the store (ADR 97).
 * The stored copy is encrypted with a key that is derived from the CA's, so a backup does not
 * reveal it. Store calls throw {@link dev.kaptan.api.engine.storage.StoreException}.
 *
 * @param storeToken identifies the store; a restore changes it, so that a copy in a backup never
 *     replaces newer keys
 */
public record SharedEncryptionKeys(
        KeyValueStore store, String storeToken, DataDirectoryLayout layout) {

    /** Returns the revision of the published configuration, or 0 if there is none. */
    public long revision() {
        var entry = store.get(key("config"));
        return entry == null ? 0 : entry.modRevision();
    }

    /**
     * Replaces the published configuration and returns its new revision.
     *
     * @throws UserException if its revision is no longer {@code expected}
     */
    public long publish(String config, long expected) throws IOException {
        var sealed = ControlPlaneKeys.encrypt(config, wrappingKey(), new SecureRandom());
        if (store.put(key("config"), sealed.getBytes(US_ASCII), expected)
                instanceof WriteOutcome.Done(long revision)) {
            return revision;
        }
        throw new UserException(
                "another kaptan secrets command is changing the keys: wait for it and try again");
    }

    /** Returns the revision that the node of a store member has saved, or 0 if none. */
    public long revisionOf(long member) {
        var entry = store.get(key(member));
        return entry == null ? 0 : Long.parseLong(new String(entry.value(), US_ASCII));
    }

    /** Returns whether a configuration lacks a key with which the published one writes. */
    public boolean isOutdated(String config) throws IOException {
        var published = store.get(key("config"));
        return published != null && lacksWritingKey(config, unseal(published.value()));
    }

    private static boolean lacksWritingKey(String config, String other) {
        return !keyNamesIn(config).containsAll(writingKeyNamesIn(other));
    }

    /**
     * Saves the published configuration on this node and acknowledges it. Each revision is saved
     * only once, so that later edits of the file are kept, unless the file {@link #isOutdated}.
     *
     * @param member the ID of this node's store member
     */
    public void receive(long member) throws IOException {
        var published = store.get(key("config"));
        if (published == null) {
            return;
        }
        var config = unseal(published.value());
        var file = new EncryptionKeyFile(layout.encryptionConfig());
        if (published.modRevision() == revisionOf(member)) {
            repair(file, config);
            return;
        }
        // This node may have written with its key after the publisher had checked the store.
        file.change(
                own ->
                        lacksWritingKey(config, own)
                                ? withKeysOf(config, own, writingKeyNamesIn(own))
                                : config,
                List.of());
        var earlier = store.get(key(member));
        store.put(
                key(member),
                Long.toString(published.modRevision()).getBytes(US_ASCII),
                earlier == null ? 0 : earlier.modRevision());
    }

    /** Gives an older copy of the file the published keys. Never removes a key from it. */
    private static void repair(EncryptionKeyFile file, String published) throws IOException {
        var own = file.text();
        if (!lacksWritingKey(own, published)) {
            return;
        }
        var replaced = withKeysOf(published, own, keyNamesIn(own));
        // A provider that only the file has is an administrator's edit.
        var repaired =
                keyNamesIn(replaced).containsAll(keyNamesIn(own))
                        ? replaced
                        : withKeysOf(own, published, keyNamesIn(published));
        if (!keyNamesIn(repaired).equals(keyNamesIn(own))) {
            file.change(_ -> repaired, List.of());
        }
    }

    private String unseal(byte[] sealed) throws IOException {
        try {
            return ControlPlaneKeys.decrypt(new String(sealed, US_ASCII), wrappingKey());
        } catch (IllegalArgumentException e) {
            throw new IOException("they were published by a node with another pki/ca.key", e);
        }
    }

    private String wrappingKey() throws IOException {
        return Sha256.hex(
                "kaptan encryption keys\n"
                        + FileLimit.SETTINGS.readString(layout.pki().resolve("ca.key")));
    }

    private String key(long member) {
        return key("received/" + Long.toHexString(member));
    }

    private String key(String name) {
        return "/kaptan/encryption/" + storeToken + "/" + name;
    }
}
