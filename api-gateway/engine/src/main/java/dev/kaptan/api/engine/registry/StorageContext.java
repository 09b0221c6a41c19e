package dev.kaptan.api.engine.registry;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.storage.cache.EventMemoryBudget;
import dev.kaptan.api.engine.storage.cache.StoreRevisionReader;

/** The storage dependencies that all stored resources share. */
record StorageContext(
        KeyValueStore store,
        ValueTransformer values,
        StoreRevisionReader barrier,
        EventMemoryBudget events) {

    StorageContext(KeyValueStore store, ValueTransformer values) {
        this(store, values, new StoreRevisionReader(store), EventMemoryBudget.ofHeap());
    }
}
