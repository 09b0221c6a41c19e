package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.KeyValueStore.Entry;
import dev.kaptan.api.engine.storage.KeyValueStore.Event;

import org.jspecify.annotations.Nullable;

/** A change to one key; {@code current} is null if the key was deleted. */
record KeyChange(String key, @Nullable CachedObject current) {

    static KeyChange of(Event event, EntryDecoder decoder) {
        return switch (event) {
            case Event.Put(Entry entry, var previous) ->
                    new KeyChange(entry.key(), decoder.decode(entry));
            case Event.Delete(String key, long revision, var previous) -> new KeyChange(key, null);
        };
    }
}
