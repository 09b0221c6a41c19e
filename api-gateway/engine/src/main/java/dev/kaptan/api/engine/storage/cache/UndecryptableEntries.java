package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.StoreException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The entries of a cache's last list that could not be decrypted and still exist. Thread-safe. */
final class UndecryptableEntries {

    private static final Logger LOG = LoggerFactory.getLogger(UndecryptableEntries.class);

    private final ConcurrentSkipListMap<String, Entry> entries = new ConcurrentSkipListMap<>();

    /** Decodes a list, and records its undecryptable entries in addition to the earlier ones. */
    List<CachedObject> decodeAll(
            List<Entry> listed, Function<Entry, @Nullable CachedObject> decoder) {
        return listed.stream()
                .map(entry -> decode(entry, decoder))
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable CachedObject decode(
            Entry entry, Function<Entry, @Nullable CachedObject> decoder) {
        try {
            return decoder.apply(entry);
        } catch (StoreException e) {
            if (e.reason() != StoreException.Reason.REJECTED) {
                throw e;
            }
            LOG.error("{}", e.getMessage());
            entries.put(entry.key(), entry);
            return null;
        }
    }

    /** Forgets the entries that a list no longer has, or that it could decrypt. */
    void retain(List<Entry> listed, CacheSnapshot decoded) {
        if (!entries.isEmpty()) {
            var keys = listed.stream().map(Entry::key).collect(Collectors.toSet());
            entries.keySet().removeIf(key -> !keys.contains(key) || decoded.get(key) != null);
        }
    }

    void remove(String key) {
        entries.remove(key);
    }

    /** Returns the first entry that a selection might contain, or null. */
    @Nullable Entry firstIn(ObjectSelection selection) {
        var first = entries.ceilingEntry(selection.prefix());
        return first != null && selection.mayContain(first.getKey()) ? first.getValue() : null;
    }
}
