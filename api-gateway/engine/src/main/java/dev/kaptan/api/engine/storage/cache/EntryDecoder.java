package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore;

import org.jspecify.annotations.Nullable;

/**
 * Decodes stored entries into cached objects. Returns null for entries that are not objects, and
 * throws a {@code StoreException} for those that cannot be decrypted.
 */
@FunctionalInterface
public interface EntryDecoder {
    @Nullable CachedObject decode(KeyValueStore.Entry entry);
}
