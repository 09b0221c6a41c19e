package dev.kaptan.api.engine.storage.object;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts objects to and from their stored JSON. Stored JSON starts with {@code apiVersion},
 * {@code kind} and {@code metadata}. It has no {@code resourceVersion}; {@link
 * JsonWithResourceVersion} inserts the store's revision without parsing.
 */
public final class StoredJsonCodec {

    private static final byte[] API_VERSION = "{\"apiVersion\":\"".getBytes(US_ASCII);

    private StoredJsonCodec() {}

    /** Returns the JSON to store, without modifying {@code object}. */
    public static byte[] toStore(ObjectNode object) {
        return escapedIfCompared(object, Json.bytes(ordered(object)));
    }

    /**
     * Like {@link #toStore}, but limits the nesting depth of an object from a client. An object too
     * deep to be parsed inside a list or watch event would break all lists and watches.
     *
     * @throws ApiException BadRequest if the object is nested too deeply
     */
    public static byte[] clientObjectToStore(ObjectNode object) {
        try {
            return escapedIfCompared(object, Json.embeddableBytes(ordered(object)));
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Escapes a ControllerRevision as Go does, because kubectl and kube-controller-manager compare
     * its data byte for byte. Other objects would only grow.
     */
    private static byte[] escapedIfCompared(ObjectNode object, byte[] json) {
        return Json.text(object, "kind").equals("ControllerRevision")
                ? GoJson.escaped(new String(json, UTF_8)).getBytes(UTF_8)
                : json;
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

    /** Parses stored JSON and sets the resourceVersion. */
    public static ObjectNode fromStored(byte[] stored, long revision) {
        ObjectNode object = Json.parseObject(stored);
        setRevision(object, revision);
        return object;
    }

    public static void setRevision(ObjectNode object, long revision) {
        Json.ensureObject(object, "metadata").put("resourceVersion", Long.toString(revision));
    }

    /** Returns stored or served JSON with its resourceVersion set or replaced. */
    public static byte[] withRevision(byte[] json, long revision) {
        return new JsonWithResourceVersion(json, revision).bytes();
    }

    /** Whether stored or served JSON begins with this {@code apiVersion}. */
    public static boolean hasApiVersion(byte[] json, String apiVersion) {
        byte[] version = apiVersion.getBytes(US_ASCII);
        int end = API_VERSION.length + version.length;
        return JsonWithResourceVersion.startsWith(json, API_VERSION, 0)
                && JsonWithResourceVersion.startsWith(json, version, API_VERSION.length)
                && end < json.length
                && json[end] == '"';
    }

    /** Returns an object's resourceVersion as a number, or 0 if it is missing or not numeric. */
    public static long revisionOf(JsonNode object) {
        String text = Json.text(object, "metadata", "resourceVersion");
        try {
            return text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
