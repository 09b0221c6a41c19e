package dev.kaptan.api.engine.resource;

import dev.kaptan.api.engine.cache.EventMemory;
import dev.kaptan.api.engine.cache.RevisionBarrier;
import dev.kaptan.api.engine.store.KeyValueStore;
import dev.kaptan.api.engine.store.StoredValues;

/** What all stored resources share. */
record Storage(
        KeyValueStore store, StoredValues values, RevisionBarrier barrier, EventMemory events) {

    Storage(KeyValueStore store, StoredValues values) {
        this(store, values, new RevisionBarrier(store), EventMemory.ofHeap());
    }
}
