package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Rewrites stored objects whose encryption does not match the current configuration. Safe while
 * servers run: an object that is modified concurrently is checked again.
 */
public final class StorageReencryptor {

    private static final String REGISTRY = "/registry/";
    private static final int PAGE_SIZE = 500;

    private final KeyValueStore store;
    private final ValueTransformer encryptionConfig;
    private final Map<String, String> resourcesByPath = new HashMap<>();

    /**
     * The result of one scan of the store.
     *
     * @param unreadable the objects that could not be read, each with the reason
     */
    public record ReencryptionResult(int rewritten, List<String> unreadable) {
        public ReencryptionResult {
            unreadable = List.copyOf(unreadable);
        }
    }

    public StorageReencryptor(KeyValueStore store, ValueTransformer encryptionConfig) {
        this.store = store;
        this.encryptionConfig = encryptionConfig;
        for (Kind kind : BuiltInKinds.kinds().all()) {
            // Skip Events: they expire soon, and rewriting them would remove their TTL.
            if (!kind.storagePath().isEmpty() && !kind.kind().equals("Event")) {
                resourcesByPath.putIfAbsent(kind.storagePath(), kind.qualifiedResource());
            }
        }
    }

    /**
     * Scans all objects once and re-encrypts those that need it.
     *
     * @throws StoreException if the store does not respond
     */
    public ReencryptionResult run() {
        var rewritten = new AtomicInteger();
        var unreadable = scan(entry -> rewritten.addAndGet(rewrite(entry) ? 1 : 0));
        return new ReencryptionResult(rewritten.get(), unreadable);
    }

    /**
     * Returns the objects that the configuration cannot decrypt, each with the reason. Writes
     * nothing.
     */
    public List<String> findUnreadable() {
        return scan(entry -> {
            String resource = resource(entry.key());
            if (resource != null) {
                encryptionConfig.open(resource, entry.key(), entry.value());
            }
        });
    }

    /** Applies an action to every object, and returns those that it could not decrypt. */
    private List<String> scan(Consumer<Entry> action) {
        var unreadable = new ArrayList<String>();
        forEach(entry -> {
            try {
                action.accept(entry);
            } catch (StoreException e) {
                if (e.reason() != StoreException.Reason.REJECTED) {
                    throw e;
                }
                unreadable.add(String.valueOf(e.getMessage()));
            }
        });
        return unreadable;
    }

    /**
     * Returns how many objects each encryption key has encrypted, by the key names of {@link
     * EncryptionConfigEditor#keyNameOf}.
     */
    public Map<String, Integer> keyUsage() {
        var used = new TreeMap<String, Integer>();
        forEach(entry -> {
            String key = EncryptionConfigEditor.keyNameOf(entry.value());
            if (key != null) {
                used.merge(key, 1, Integer::sum);
            }
        });
        return used;
    }

    /**
     * Returns the number of objects that are stored unencrypted although the configuration requires
     * encryption.
     */
    public int countUnencrypted() {
        var plain = new AtomicInteger();
        forEach(entry -> {
            String resource = resource(entry.key());
            if (resource != null
                    && EncryptionConfigEditor.keyNameOf(entry.value()) == null
                    && encryptionConfig.isStale(resource, entry.key(), entry.value())) {
                plain.incrementAndGet();
            }
        });
        return plain.get();
    }

    private void forEach(Consumer<Entry> action) {
        String last = null;
        KeyValueStore.RangeResult page;
        do {
            page = store.list(REGISTRY, last, PAGE_SIZE, 0);
            page.entries().forEach(action);
            last = page.entries().isEmpty() ? last : page.entries().getLast().key();
        } while (page.more());
    }

    private boolean rewrite(Entry found) {
        String resource = resource(found.key());
        Entry entry = found;
        while (resource != null
                && entry != null
                && encryptionConfig.isStale(resource, entry.key(), entry.value())) {
            byte[] plain = encryptionConfig.open(resource, entry.key(), entry.value());
            byte[] sealed = encryptionConfig.seal(resource, entry.key(), plain);
            switch (store.put(entry.key(), sealed, entry.modRevision())) {
                case WriteOutcome.Done done -> {
                    return true;
                }
                case WriteOutcome.Conflict(@Nullable Entry current) -> entry = current;
            }
        }
        return false;
    }

    /** Returns the resource for a storage key, or null if the key does not belong to an object. */
    private @Nullable String resource(String key) {
        String[] parts = key.substring(REGISTRY.length()).split("/", 3);
        if (parts.length < 2) {
            return null;
        }
        String alone = resourcesByPath.get(parts[0]);
        String grouped = resourcesByPath.get(parts[0] + "/" + parts[1]);
        if (alone != null || grouped != null) {
            return grouped == null ? alone : grouped;
        }
        boolean custom = parts.length == 3 && parts[0].contains(".");
        return custom ? parts[1] + "." + parts[0] : null;
    }
}
