package dev.kaptan.standalone.admin;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SealedKeys;
import dev.kaptan.standalone.store.StoredObjects;

import org.apache.commons.io.function.IOSupplier;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The decrypted keys of a backup, as far as its restore needs them. No key that exists is replaced.
 *
 * @param files the contents by path relative to {@code pki}
 */
record RestoredKeys(Map<String, String> files) {

    static final RestoredKeys NONE = new RestoredKeys(Map.of());

    /**
     * Decrypts them if a data directory lacks any, so that a cluster restores its own backup
     * without the passphrase.
     *
     * @param copy whether the original cluster lives on; a copy must not accept its credentials
     */
    static RestoredKeys forCluster(
            SavedCluster saved, Path dataDirectory, boolean copy, IOSupplier<String> passphrase)
            throws IOException {
        var sealed = SealedKeys.in(saved.archive());
        if (sealed == null) {
            return NONE;
        }
        try (var objects = new StoredObjects(saved.store(), dataDirectory)) {
            if (objects.canDecryptAll()
                    && (copy
                            || !new ClusterRootKeys(dataDirectory)
                                    .lacksAnyOf(sealed.files().keySet()))) {
                return NONE;
            }
        }
        var files = new HashMap<>(sealed.open(passphrase.get()));
        files.keySet().removeIf(name -> copy && !name.equals(ClusterRootKeys.ENCRYPTION));
        return new RestoredKeys(files);
    }

    /** Writes them to a data directory. */
    void writeToCluster(Path dataDirectory) throws IOException {
        var written = new ClusterRootKeys(dataDirectory).restoreMissing(files);
        if (!written.isEmpty()) {
            System.out.printf(
                    "Restored from the backup into pki/: %s.%n", String.join(", ", written));
        }
        if (!written.contains(ClusterRootKeys.ENCRYPTION)) {
            writeEncryptionKeys(new DataDirectoryLayout(dataDirectory).encryptionConfig());
        }
    }

    /** Adds the encryption keys to a configuration, which need not exist. */
    void writeEncryptionKeys(Path config) throws IOException {
        var saved = files.get(ClusterRootKeys.ENCRYPTION);
        if (saved != null) {
            new EncryptionKeyFile(config)
                    .addKeysOf(saved, EncryptionConfigEditor.keyNamesIn(saved));
            System.out.printf("Added the encryption keys of the backup to %s.%n", config);
        }
    }
}
