package dev.kaptan.api.engine.storage.encryption;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.WriteOutcome;
import dev.kaptan.api.engine.storage.StoreException;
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
 * Writes objects anew that lie in the store otherwise than the file says today. It works while
 * servers run: an object that somebody changes at the same time is looked at again.
 */
public final class StorageReencryptor {

    private static final String REGISTRY = "/registry/";
    private static final int PAGE = 500;

    private final KeyValueStore store;
    private final ReloadingEncryptionConfig values;
    private final Map<String, String> places = new HashMap<>();

    /**
     * @param unreadable what is left as it is, each with its reason
     */
    public record ReencryptionResult(int rewritten, List<String> unreadable) {
        public ReencryptionResult {
            unreadable = List.copyOf(unreadable);
        }
    }

    public StorageReencryptor(KeyValueStore store, ReloadingEncryptionConfig values) {
        this.store = store;
        this.values = values;
        for (Kind kind : BuiltInKinds.kinds().all()) {
            // Events expire, and soon: to write them anew would keep them for ever.
            if (!kind.storagePath().isEmpty() && !kind.kind().equals("Event")) {
                places.putIfAbsent(kind.storagePath(), kind.qualifiedResource());
            }
        }
    }

    /**
     * Looks at everything once, in pages.
     *
     * @throws StoreException where the store does not answer
     */
    public ReencryptionResult run() {
        var rewritten = new AtomicInteger();
        var unreadable = new ArrayList<String>();
        forEach(entry -> {
            try {
                rewritten.addAndGet(rewrite(entry) ? 1 : 0);
            } catch (StoreException e) {
                if (e.reason() != StoreException.Reason.REJECTED) {
                    throw e;
                }
                unreadable.add(String.valueOf(e.getMessage()));
            }
        });
        return new ReencryptionResult(rewritten.get(), unreadable);
    }

    /**
     * How many objects need which key, named as {@link EncryptionConfigEditor#of} does.
     */
    public Map<String, Integer> keys() {
        var used = new TreeMap<String, Integer>();
        forEach(entry -> {
            String key = EncryptionConfigEditor.of(entry.value());
            if (key != null) {
                used.merge(key, 1, Integer::sum);
            }
        });
        return used;
    }

    /** How many objects lie plainly in the store although the file wants them encrypted. */
    public int plain() {
        var plain = new AtomicInteger();
        forEach(entry -> {
            String resource = resource(entry.key());
            if (resource != null
                    && EncryptionConfigEditor.of(entry.value()) == null
                    && values.isStale(resource, entry.key(), entry.value())) {
                plain.incrementAndGet();
            }
        });
        return plain.get();
    }

    private void forEach(Consumer<Entry> action) {
        String last = null;
        KeyValueStore.RangeResult page;
        do {
            page = store.list(REGISTRY, last, PAGE, 0);
            page.entries().forEach(action);
            last = page.entries().isEmpty() ? last : page.entries().getLast().key();
        } while (page.more());
    }

    private boolean rewrite(Entry found) {
        String resource = resource(found.key());
        Entry entry = found;
        while (resource != null
                && entry != null
                && values.isStale(resource, entry.key(), entry.value())) {
            byte[] plain = values.open(resource, entry.key(), entry.value());
            byte[] sealed = values.seal(resource, entry.key(), plain);
            switch (store.put(entry.key(), sealed, entry.modRevision())) {
                case WriteOutcome.Done done -> {
                    return true;
                }
                case WriteOutcome.Conflict(@Nullable Entry current) -> entry = current;
            }
        }
        return false;
    }

    /** The resource of an object's key; null where the key is none of an object. */
    private @Nullable String resource(String key) {
        String[] parts = key.substring(REGISTRY.length()).split("/", 3);
        if (parts.length < 2) {
            return null;
        }
        String alone = places.get(parts[0]);
        String grouped = places.get(parts[0] + "/" + parts[1]);
        if (alone != null || grouped != null) {
            return grouped == null ? alone : grouped;
        }
        boolean custom = parts.length == 3 && parts[0].contains(".");
        return custom ? parts[1] + "." + parts[0] : null;
    }
}
