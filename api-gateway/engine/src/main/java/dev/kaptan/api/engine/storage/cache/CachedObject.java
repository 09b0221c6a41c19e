package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.object.JsonWithResourceVersion;
import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * An object as the cache keeps it: its stored bytes and the few values that selectors look at.
 * @param key its storage key
 * @param stored its JSON as the store has it; never changed
 * @param labels the object's labels, null if it has none
 * @param fields values of the selectable fields in the order of {@link SelectableFieldIndex}; never changed
 */
public record CachedObject(
        String key,
        long revision,
        byte[] stored,
        @Nullable ObjectNode labels,
        List<String> fields) {

    /**
     * @param stored the object's JSON, with or without a resourceVersion
     * @param object the tree of {@code stored}; only labels and fields of it are kept
     * @throws IllegalArgumentException where the JSON has no metadata
     */
    public static CachedObject of(
            SelectableFieldIndex index, String key, long revision, byte[] stored, ObjectNode object) {
        JsonWithResourceVersion.requireMetadata(stored);
        JsonNode labels = Json.at(object, "metadata", "labels");
        return new CachedObject(
                key,
                revision,
                stored,
                labels instanceof ObjectNode known && !known.isEmpty() ? known : null,
                index.valuesOf(object));
    }

    /** Its JSON with the resourceVersion. */
    public JsonWithResourceVersion json() {
        return new JsonWithResourceVersion(stored, revision);
    }

    public ObjectNode tree() {
        return Json.parseObject(json().bytes());
    }

    /** The same object in another form. */
    public CachedObject as(byte[] other) {
        return new CachedObject(key, revision, other, labels, fields);
    }

    /** The same object as its deletion shows it: with the revision of the deletion. */
    CachedObject deletedAt(long deletion) {
        return new CachedObject(key, deletion, stored, labels, fields);
    }
}
