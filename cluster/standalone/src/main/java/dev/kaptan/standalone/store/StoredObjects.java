package dev.kaptan.standalone.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.StoredValueCipher;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.gateway.kms.KmsPluginPool;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KeyValue;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.MvccStore;
import dev.kaptan.state.mvcc.RangeSort;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The API objects in a store that no member is serving, with the keys of a data directory. */
public final class StoredObjects implements AutoCloseable {
    private static final String REGISTRY = "/registry/";

    private final MvccStore store;
    private final KmsPluginPool plugins = KmsPluginPool.forCommand();
    private final StoredValueCipher cipher;

    public StoredObjects(MvccStore store, Path dataDirectory) throws IOException {
        this.store = store;
        var keys = new DataDirectoryLayout(dataDirectory).encryptionConfig();
        try {
            cipher =
                    keys.toFile().length() == 0
                            ? StoredValueCipher.NONE
                            : StoredValueCipher.of(FileLimit.SETTINGS.readBytes(keys), plugins);
        } catch (IllegalArgumentException | MalformedBodyException e) {
            throw new IOException(keys + ": " + e.getMessage(), e);
        }
    }

    /** Returns the entries whose keys continue {@code /registry/} with a prefix. */
    public static List<KeyValue> under(MvccStore store, String prefix) {
        var start = (REGISTRY + prefix).getBytes(UTF_8);
        var end = start.clone();
        end[end.length - 1]++;
        return store.view()
                .range(
                        new KvOperation.Range(
                                new KeyRange(start, end),
                                0,
                                0,
                                RangeSort.NONE,
                                false,
                                false,
                                KvOperation.RevisionBounds.NONE))
                .entries();
    }

    /** Like {@link #under(MvccStore, String)}. */
    public List<KeyValue> under(String prefix) {
        return under(store, prefix);
    }

    public static String key(KeyValue entry) {
        return new String(entry.key(), UTF_8);
    }

    public StoredValueCipher cipher() {
        return cipher;
    }

    /** Returns whether the keys decrypt every value. Tries one for each name of a key. */
    public boolean canDecryptAll() {
        var tried = new HashSet<@Nullable String>();
        try {
            for (var entry : under("")) {
                if (tried.add(EncryptionConfigEditor.keyNameOf(entry.value()))) {
                    cipher.open(key(entry), entry.value());
                }
            }
            return true;
        } catch (StoreException unreadable) {
            return false;
        }
    }

    /** Returns an entry's object, or null if it cannot be decrypted or is not JSON. */
    public @Nullable ObjectNode read(KeyValue entry) {
        return read(key(entry), entry.value());
    }

    /**
     * Returns the readable objects under a prefix that ends with a slash.
     *
     * @param running a store to read instead of this one
     */
    public List<ObjectNode> readAll(String prefix, @Nullable StoreClient running) {
        var start = REGISTRY + prefix;
        var objects =
                running == null
                        ? under(prefix).stream().map(this::read)
                        : running.values(start, start.replaceFirst("/$", "0")).entrySet().stream()
                                .map(each -> read(each.getKey(), each.getValue()));
        return objects.filter(Objects::nonNull).toList();
    }

    private @Nullable ObjectNode read(String key, byte[] value) {
        try {
            return Json.parseObject(cipher.open(key, value));
        } catch (StoreException | MalformedBodyException unreadable) {
            return null;
        }
    }

    /** Replaces the object of an entry that could be read, and keeps its encryption. */
    public void write(KeyValue entry, JsonNode object) {
        put(store, entry, cipher.reseal(key(entry), entry.value(), Json.bytes(object)));
    }

    /** Replaces the stored bytes of an entry. */
    public static void put(MvccStore store, KeyValue entry, byte[] value) {
        store.apply(new KvOperation.Put(entry.key(), value, entry.lease(), false, false, false));
    }

    /** Applies a change to each readable object under a prefix, and stores those that differ. */
    public void edit(String prefix, Consumer<ObjectNode> change) {
        for (var entry : under(prefix)) {
            var object = read(entry);
            if (object != null) {
                var before = object.deepCopy();
                change.accept(object);
                if (!object.equals(before)) {
                    write(entry, object);
                }
            }
        }
    }

    public void delete(String prefix) {
        under(prefix).forEach(entry -> deleteOne(key(entry).substring(REGISTRY.length())));
    }

    /** Deletes the object whose key is {@code /registry/} and a name, if it exists. */
    public void deleteOne(String name) {
        store.apply(
                new KvOperation.Delete(KeyRange.single((REGISTRY + name).getBytes(UTF_8)), false));
    }

    @Override
    public void close() {
        plugins.close();
    }
}
