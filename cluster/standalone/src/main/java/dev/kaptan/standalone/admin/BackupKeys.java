package dev.kaptan.standalone.admin;

import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.ReloadingEncryptionConfig;
import dev.kaptan.cluster.snapshot.ExportKey;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.pki.EncryptionKeyFile;
import dev.kaptan.standalone.snapshot.SavedCluster;
import dev.kaptan.standalone.snapshot.SealedKeys;

import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Decides which keys a backup holds.
 *
 * @param passphrase returns null if the user gives none
 * @param encryptionConfig the file of the gateways, for a store outside a data directory
 * @param omitted whether the user has asked for a backup without keys
 */
public record BackupKeys(
        IOSupplier<@Nullable String> passphrase, @Nullable Path encryptionConfig, boolean omitted) {

    /** The flag that leaves the keys out of a backup, or out of a restore. */
    public static final String OMIT_FLAG = "--without-keys";

    /** The flag that names the gateways' file. */
    public static final String CONFIG_FLAG = "--encryption-provider-config";

    /**
     * Checks, before anything is copied, that the backup can restore what is encrypted.
     *
     * @param dataDirectory null if the store belongs to none
     * @param needed returns the names of the keys that stored objects use
     * @return reads and encrypts the keys, or returns null if the backup gets none. Call it after
     *     the store is saved, so that it has any key added meanwhile
     * @throws UserException if the backup needs keys, and the user has not provided for them
     */
    IOSupplier<@Nullable SealedKeys> prepare(
            @Nullable Path dataDirectory, IOSupplier<Set<String>> needed) throws IOException {
        boolean found = !omitted && !read(dataDirectory).isEmpty();
        var secret = found ? passphrase.get() : null;
        if (secret != null) {
            return () -> SealedKeys.seal(read(dataDirectory), secret);
        }
        if (omitted || needed.get().isEmpty()) {
            return () -> null;
        }
        throw new UserException(
                "the backup needs the keys of its Secrets: %s, or leave them out with %s"
                        .formatted(
                                found
                                        ? "encrypt them with a passphrase in %s or %s"
                                                .formatted(
                                                        ExportKey.VARIABLE,
                                                        SavedCluster.PASSPHRASE_FLAG)
                                        : "name their file with " + CONFIG_FLAG,
                                OMIT_FLAG));
    }

    /** Returns the names of the encryption keys that a backup would hold now. */
    Set<String> names(@Nullable Path dataDirectory) throws IOException {
        var config = read(dataDirectory).get(ClusterRootKeys.ENCRYPTION);
        return config == null ? Set.of() : EncryptionConfigEditor.keyNamesIn(config);
    }

    private Map<String, String> read(@Nullable Path dataDirectory) throws IOException {
        var files = new HashMap<String, String>();
        if (dataDirectory != null) {
            files.putAll(new ClusterRootKeys(dataDirectory).readAll());
        }
        if (encryptionConfig != null) {
            ReloadingEncryptionConfig.read(
                    encryptionConfig); // fails with its name if it is unusable
            files.put(ClusterRootKeys.ENCRYPTION, new EncryptionKeyFile(encryptionConfig).text());
        }
        return files;
    }
}
