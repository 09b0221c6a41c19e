package dev.kaptan.api.engine.storage.object;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;
import static java.nio.charset.StandardCharsets.US_ASCII;


import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON of objects as it is stored and sent. Stored JSON begins with {@code apiVersion}, {@code kind} and {@code metadata} and has no {@code resourceVersion}: that is the store's revision, which {@link JsonWithResourceVersion} sets in without parsing.
 */
public final class StoredJson {

    private static final byte[] API_VERSION = "{\"apiVersion\":\"".getBytes(US_ASCII);

    private StoredJson() {}

    /** The JSON to store; {@code object} keeps its resourceVersion. */
    public static byte[] toStore(ObjectNode object) {
        return Json.bytes(ordered(object));
    }

    /**
     * As {@link #toStore}, for what a client writes. One object that cannot be read within a list
     * or an event would end the lists and watches of everybody.
     *
     * @throws ApiException BadRequest where it is too deep
     */
    public static byte[] written(ObjectNode object) {
        try {
            return Json.innerBytes(ordered(object));
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static ObjectNode ordered(ObjectNode object) {
        ObjectNode ordered = Json.object();
        ordered.set("apiVersion", object.path("apiVersion"));
        ordered.set("kind", object.path("kind"));
        ObjectNode metadata = ordered.putObject("metadata");
        for (var field : object.path("metadata").properties()) {
            if (!field.getKey().equals("resourceVersion")) {
                metadata.set(field.getKey(), field.getValue());
            }
        }
        for (var field : object.properties()) {
            if (!ordered.has(field.getKey())) {
                ordered.set(field.getKey(), field.getValue());
            }
        }
        return ordered;
    }

    /** The tree of stored JSON, with the resourceVersion. */
    public static ObjectNode fromStored(byte[] stored, long revision) {
        ObjectNode object = Json.parseObject(stored);
        setRevision(object, revision);
        return object;
    }

    public static void setRevision(ObjectNode object, long revision) {
        Json.ensureObject(object, "metadata").put("resourceVersion", Long.toString(revision));
    }

    /** Stored or served JSON with this resourceVersion in place of its own, if it has one. */
    public static byte[] withRevision(byte[] json, long revision) {
        return new JsonWithResourceVersion(json, revision).bytes();
    }

    /** Whether stored or served JSON begins with this {@code apiVersion}. */
    public static boolean isIn(byte[] json, String apiVersion) {
        byte[] version = apiVersion.getBytes(US_ASCII);
        int end = API_VERSION.length + version.length;
        return JsonWithResourceVersion.startsWith(json, API_VERSION, 0)
                && JsonWithResourceVersion.startsWith(json, version, API_VERSION.length)
                && end < json.length
                && json[end] == '"';
    }

    /** The resourceVersion of an object as a number; 0 where it has none or no number. */
    public static long revisionOf(JsonNode object) {
        String text = Json.text(object, "metadata", "resourceVersion");
        try {
            return text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
