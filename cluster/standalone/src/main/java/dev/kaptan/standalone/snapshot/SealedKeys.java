package dev.kaptan.standalone.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.cluster.snapshot.ExportKey;
import dev.kaptan.cluster.snapshot.SnapshotFile;
import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The root keys of a cluster as a backup holds them, encrypted with a passphrase (ADR 26).
 *
 * @param files the encrypted contents in base64, by path relative to {@code pki}
 */
public record SealedKeys(ExportKey key, Map<String, String> files) {

    /** Added to the name of a snapshot of etcd, which cannot hold them, for a file of their own. */
    public static final String SUFFIX = ".keys";

    private static final String KIND = "kaptan-keys";
    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 16 << 20;

    public SealedKeys {
        files = Map.copyOf(files);
    }

    /** Encrypts files, by their paths relative to {@code pki}. */
    public static SealedKeys seal(Map<String, String> plain, String passphrase) {
        var created = ExportKey.create(passphrase);
        var cipher = created.cipher();
        var files = new HashMap<String, String>();
        plain.forEach((name, text) ->
                files.put(
                        name,
                        Base64.getEncoder()
                                .encodeToString(cipher.seal(name, text.getBytes(UTF_8)))));
        return new SealedKeys(created.key(), files);
    }

    /**
     * Decrypts the files.
     *
     * @throws UserException if the passphrase is wrong, or they are damaged
     */
    public Map<String, String> open(String passphrase) {
        var cipher = key.unlock(passphrase);
        var plain = new HashMap<String, String>();
        try {
            files.forEach((name, text) ->
                    plain.put(
                            name,
                            new String(
                                    cipher.open(name, Base64.getDecoder().decode(text)), UTF_8)));
        } catch (StoreException | IllegalArgumentException e) {
            throw new UserException("the keys of the backup are damaged: " + e.getMessage(), e);
        }
        return plain;
    }

    /** Returns the content of their file. */
    public String toJson() {
        var tree = Json.object().put("kind", KIND).put("format", FORMAT);
        tree.set("passphrase", key.toJson());
        new TreeMap<>(files).forEach(tree.putObject("files")::put);
        return new String(Json.bytes(tree), UTF_8) + "\n";
    }

    /** Returns whether a file has keys and nothing else. */
    public static boolean isFile(Path file) throws IOException {
        var start = ("{\"kind\":\"" + KIND + '"').getBytes(UTF_8);
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(start.length), start);
        }
    }

    /** Returns the keys in a backup, or null if it has none. */
    public static @Nullable SealedKeys in(@Nullable SnapshotFile archive) throws IOException {
        return archive == null || !archive.has(SnapshotFile.KEYS)
                ? null
                : read(archive.read(SnapshotFile.KEYS));
    }

    /** Parses the output of {@link #toJson}, and closes the stream. */
    public static SealedKeys read(InputStream content) throws IOException {
        try (content) {
            var tree = Json.parseObject(content.readNBytes(MAX_BYTES));
            if (tree.path("format").asInt(0) != FORMAT) {
                throw new UserException(
                        "the keys of the backup have another format: use the Kaptan that wrote it");
            }
            var files = new HashMap<String, String>();
            tree.path("files")
                    .properties()
                    .forEach(file -> files.put(file.getKey(), file.getValue().asString("")));
            return new SealedKeys(ExportKey.of(tree.path("passphrase")), files);
        } catch (MalformedBodyException | JacksonException e) {
            throw new UserException("the keys of the backup are damaged", e);
        }
    }
}
