package dev.kaptan.client.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses the objects in a manifest as kubectl does: a stream of YAML 1.1 documents, in which {@code
 * 0400} is a number and {@code no} a boolean, or a stream of JSON objects.
 */
public final class ManifestParser {

    private static final Pattern NOT_IN_PATH = Pattern.compile("[/%?#]");

    private static final int MAX_PATH_DEPTH = 10;

    private final List<ManifestObject> objects = new ArrayList<>();

    private ManifestParser() {}

    /**
     * Returns all objects in order, flattening any {@code List}.
     *
     * @param file the file name for error messages
     * @throws ManifestException if the text is not a sequence of objects
     */
    public static List<ManifestObject> parse(String file, String text) {
        var found = new ManifestParser();
        var documents = documents(file, text);
        for (int i = 0; i < documents.size(); i++) {
            if (!documents.get(i).isNull()) {
                found.add(new FieldLineLocator(file, text, i, ""), documents.get(i));
            }
        }
        return List.copyOf(found.objects);
    }

    /**
     * Returns the documents of a text, whatever they hold.
     *
     * @throws ManifestException if it is malformed
     */
    public static List<JsonNode> documents(String file, String text) {
        if (text.stripLeading().startsWith("{")) {
            try {
                return JsonMapper.shared()
                        .readerFor(JsonNode.class)
                        .<JsonNode>readValues(text)
                        .readAll();
            } catch (JacksonException notJson) {
                // It may be YAML in the flow style.
            }
        }
        try {
            return Yaml.parseAll(text.getBytes(StandardCharsets.UTF_8));
        } catch (MalformedBodyException malformed) {
            var problem = String.valueOf(malformed.getMessage());
            throw new ManifestException(
                    file
                            + ":"
                            + (problem.startsWith("line ")
                                    ? problem.substring("line ".length())
                                    : "1: " + problem),
                    malformed);
        }
    }

    private void add(FieldLineLocator source, JsonNode value) {
        if (!(value instanceof ObjectNode fields)) {
            throw new ManifestException(
                    source.location("") + "expected an object with apiVersion and kind");
        }
        if (Json.text(fields, "kind").endsWith("List") && fields.has("items")) {
            var items = fields.get("items");
            for (int i = 0; i < items.size(); i++) {
                add(source.below("items[" + i + "]"), items.path(i));
            }
            return;
        }
        for (var field : List.of("apiVersion", "kind", "metadata")) {
            if (!fields.hasNonNull(field)) {
                throw new ManifestException(source.location("") + "the object has no " + field);
            }
        }
        var manifest = new ManifestObject(source, fields, read(source, fields));
        var metadata = fields.get("metadata");
        for (var field : List.of("name", "namespace")) {
            requireText(manifest, "metadata." + field, metadata.path(field));
            requirePathSegment(manifest, "metadata." + field, Json.text(metadata, field));
        }
        for (var map : List.of("labels", "annotations")) {
            metadata.path(map)
                    .forEachEntry((key, text) ->
                            requireText(manifest, "metadata." + map + "[" + key + "]", text));
        }
        objects.add(manifest);
    }

    private static GenericKubernetesResource read(FieldLineLocator source, ObjectNode fields) {
        try {
            return ModelSerialization.SHARED.unmarshal(
                    fields.toString(), GenericKubernetesResource.class);
        } catch (RuntimeException unreadable) {
            var field = unreadableField(unreadable);
            throw new ManifestException(
                    source.location(field)
                            + (field.isEmpty() ? "the object" : field + ":")
                            + " has the wrong type",
                    unreadable);
        }
    }

    /** Returns the path of the field that failed to deserialize, or "" for the whole object. */
    private static String unreadableField(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DatabindException mismatch) {
                return mismatch.getPath().stream()
                        .limit(MAX_PATH_DEPTH)
                        .map(JacksonException.Reference::getPropertyName)
                        .takeWhile(Objects::nonNull)
                        .collect(Collectors.joining("."));
            }
        }
        return "";
    }

    /** fabric8 would turn the value into a string, which kubectl does not. */
    private static void requireText(ManifestObject manifest, String field, JsonNode value) {
        if (value.isNumber() || value.isBoolean()) {
            throw manifest.invalidField(field, field + ": must be a string: put it in quotes");
        }
    }

    /** Rejects names that are unsafe in a URL path, because fabric8 does not escape them. */
    private static void requirePathSegment(ManifestObject manifest, String field, String name) {
        var invalid = "%s: Invalid value: \"%s\": may not ".formatted(field, name);
        var sign = NOT_IN_PATH.matcher(name);
        if (sign.find()) {
            throw manifest.invalidField(field, invalid + "contain '" + sign.group() + "'");
        }
        if (name.equals(".") || name.equals("..")) {
            throw manifest.invalidField(field, invalid + "be '" + name + "'");
        }
    }
}
