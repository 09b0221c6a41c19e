package dev.kaptan.standalone.store;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.encryption.EncryptionConfigEditor;
import dev.kaptan.api.engine.storage.encryption.StorageReencryptor;
import dev.kaptan.state.client.StoreEndpoints;
import dev.kaptan.state.mvcc.KeyRange;
import dev.kaptan.state.mvcc.KvOperation;
import dev.kaptan.state.mvcc.RangeSort;
import dev.kaptan.state.mvcc.ReadView;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists the encryption keys that a store's objects use. Restoring a backup requires these keys. */
public final class BackupEncryptionKeys {

    private static final KeyRange OBJECTS =
            new KeyRange(bytes("/registry/"), bytes("/registry0")); // '0' follows '/'

    private BackupEncryptionKeys() {}

    public static Set<String> of(ReadView store) {
        var all =
                new KvOperation.Range(
                        OBJECTS,
                        0,
                        0,
                        RangeSort.NONE,
                        false,
                        false,
                        new KvOperation.RevisionBounds(0, 0, 0, 0));
        return store.range(all).entries().stream()
                .map(entry -> EncryptionConfigEditor.keyNameOf(entry.value()))
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Like the other method, for a running store. */
    public static Set<String> of(StoreEndpoints running) throws IOException {
        try (var store = EtcdStoreFactory.open(running)) {
            return new StorageReencryptor(store, ValueTransformer.PLAIN).keyUsage().keySet();
        } catch (StoreException e) {
            throw new IOException("cannot read the store: " + e.getMessage(), e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
