package dev.kaptan.api.engine.storage.cache;

import dev.kaptan.api.engine.storage.object.JsonWithResourceVersion;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.PartialJson;
import dev.kaptan.helpers.collection.LossyInterner;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * A cached object: its stored bytes and the values that selectors need.
 *
 * @param key the storage key
 * @param stored the stored JSON; never modified
 * @param labels the object's labels, or null if it has none; shared, so never modified
 * @param fields the values of the selectable fields in {@link SelectableFieldIndex} order; never
 *     modified
 */
public record CachedObject(
        String key,
        long revision,
        byte[] stored,
        @Nullable ObjectNode labels,
        List<String> fields) {

    /**
     * Creates a cached object.
     *
     * @param stored the object's JSON, with or without a resourceVersion
     * @param object the parsed JSON, of which only the labels and selectable fields are kept
     * @throws IllegalArgumentException if the JSON has no metadata
     */
    public static CachedObject of(
            SelectableFieldIndex index,
            String key,
            long revision,
            byte[] stored,
            ObjectNode object) {
        JsonWithResourceVersion.requireMetadata(stored);
        JsonNode labels = Json.at(object, "metadata", "labels");
        return new CachedObject(
                key,
                revision,
                stored,
                labels instanceof ObjectNode known && !known.isEmpty()
                        ? LossyInterner.SHARED.intern(known)
                        : null,
                index.valuesOf(object));
    }

    /** Returns the JSON including the resourceVersion. */
    public JsonWithResourceVersion json() {
        return new JsonWithResourceVersion(stored, revision);
    }

    public ObjectNode tree() {
        return Json.parseObject(json().bytes());
    }

    /** Like {@link #tree}, without the fields after the metadata. */
    public ObjectNode head() {
        return PartialJson.upTo(json().bytes(), "metadata");
    }

    /** Returns a copy with different JSON bytes. */
    public CachedObject withBytes(byte[] other) {
        return new CachedObject(key, revision, other, labels, fields);
    }

    /** Returns a copy whose resourceVersion is that of the deletion, for a DELETED event. */
    CachedObject deletedAt(long deletion) {
        return new CachedObject(key, deletion, stored, labels, fields);
    }
}
