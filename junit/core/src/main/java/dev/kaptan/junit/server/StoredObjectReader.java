package dev.kaptan.junit.server;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Reads a cluster's objects of all kinds directly from its store. */
public final class StoredObjectReader {
    private final KeyValueStore store;

    public StoredObjectReader(KeyValueStore store) {
        this.store = store;
    }

    /** Returns the objects of a namespace, ordered by kind and name. */
    public List<ObjectNode> of(String namespace) {
        return all().filter(each ->
                        each.path("metadata").path("namespace").asString("").equals(namespace))
                .toList();
    }

    private Stream<ObjectNode> all() {
        return store.list("/registry/", null, 0, 0).entries().stream()
                .filter(entry -> entry.value().length > 0 && entry.value()[0] == '{')
                .map(entry -> Json.parseObject(entry.value()));
    }
}
