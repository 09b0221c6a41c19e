package dev.kaptan.cluster.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.StoredValueCipher;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The objects of an export, for a cluster in memory.
 *
 * @param values the decrypted values by their storage keys
 */
public record ExportedObjects(SnapshotManifest manifest, Map<String, byte[]> values) {
    private static final String MAGIC = "KAPTANS2";

    /** Simulated nodes register themselves. */
    private static final String NODES = "/registry/minions/";

    /**
     * Reads an export.
     *
     * @param passphrase null for that in {@value ExportKey#VARIABLE}
     * @throws UserException if the file is unusable, or the passphrase missing or wrong
     */
    public static ExportedObjects read(Path file, @Nullable String passphrase) {
        try {
            if (!Files.exists(file)) {
                throw new IOException(file.toAbsolutePath() + " does not exist");
            }
            var archive = SnapshotFile.open(file);
            var manifest = archive.requireExport();
            try (var in = new DataInputStream(archive.read(SnapshotFile.STATE))) {
                return new ExportedObjects(
                        manifest, readValues(in, cipher(manifest.key(), passphrase)));
            } catch (IOException | IllegalArgumentException | StoreException e) {
                throw archive.refusal(e);
            }
        } catch (IOException e) {
            throw new UserException(e.getMessage(), e);
        }
    }

    private static StoredValueCipher cipher(@Nullable ExportKey key, @Nullable String given) {
        if (key == null) {
            return StoredValueCipher.NONE;
        }
        var passphrase = given == null ? System.getenv(ExportKey.VARIABLE) : given;
        if (passphrase == null) {
            throw new UserException("its Secrets are encrypted: set " + ExportKey.VARIABLE);
        }
        return key.unlock(passphrase);
    }

    /** An export has no history, so all keys are in the first part of the store's format. */
    private static Map<String, byte[]> readValues(DataInputStream in, StoredValueCipher cipher)
            throws IOException {
        if (!new String(in.readNBytes(MAGIC.length()), US_ASCII).equals(MAGIC)) {
            throw new IOException("its store has an unknown format");
        }
        in.skipNBytes(Long.BYTES); // the revision
        var values = new LinkedHashMap<String, byte[]>();
        for (int left = in.readInt(); left > 0; left--) {
            in.skipNBytes(Long.BYTES); // mod_revision
            var key = new String(in.readNBytes(in.readInt()), UTF_8);
            var value = in.readNBytes(in.readInt());
            in.skipNBytes(3L * Long.BYTES); // create_revision, version and lease
            if (!key.startsWith(NODES)) {
                values.put(key, cipher.open(key, value));
            }
        }
        return values;
    }
}
