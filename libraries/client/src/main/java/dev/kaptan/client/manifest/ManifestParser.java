package dev.kaptan.client.manifest;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Parses the objects in a manifest as kubectl does: a stream of YAML 1.1 documents, in which {@code
 * 0400} is a number and {@code no} a boolean, or a stream of JSON objects.
 */
public final class ManifestParser {

    private static final Pattern NOT_IN_PATH = Pattern.compile("[/%?#]");

    private static final int MAX_PATH_DEPTH = 10;

    /** Bounds the memory of a list, as the limit of a YAML document does. */
    private static final JsonMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxTokenCount(2_000_000)
                                                    .build())
                                    .build())
                    .build();

    private ManifestParser() {}

    /**
     * Returns all objects in order, flattening any {@code List}.
     *
     * @param file the file name for error messages
     * @throws ManifestException if the text is not a sequence of objects
     */
    public static List<ManifestObject> parse(String file, String text) {
        return parse(file, text, object -> object);
    }

    /**
     * Like the other method, but holds only one document at a time.
     *
     * @param mapper returns what to keep of an object; it may get one twice
     */
    public static <T> List<T> parse(String file, String text, Function<ManifestObject, T> mapper) {
        var documents =
                documents(
                        file,
                        text,
                        (document, index) -> {
                            var found = new ArrayList<T>();
                            if (!document.isNull()) {
                                add(
                                        new FieldLineLocator(file, text, index, ""),
                                        document,
                                        object -> found.add(mapper.apply(object)));
                            }
                            return found;
                        });
        return documents.stream().flatMap(List::stream).toList();
    }

    /**
     * Returns the documents of a text, whatever they hold.
     *
     * @throws ManifestException if it is malformed
     */
    public static List<JsonNode> documents(String file, String text) {
        return documents(file, text, (document, index) -> document);
    }

    private static <T> List<T> documents(
            String file, String text, BiFunction<JsonNode, Integer, T> mapper) {
        if (text.stripLeading().startsWith("{")) {
            try {
                var all = JSON.readerFor(JsonNode.class).<JsonNode>readValues(text).readAll();
                return IntStream.range(0, all.size())
                        .mapToObj(i -> mapper.apply(all.get(i), i))
                        .toList();
            } catch (StreamConstraintsException e) {
                throw new ManifestException(file + ": " + e.getOriginalMessage(), e);
            } catch (JacksonException notJson) {
                // It may be YAML in the flow style.
            }
        }
        try {
            return Yaml.parseAll(text.getBytes(StandardCharsets.UTF_8), mapper);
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

    private static void add(
            FieldLineLocator source, JsonNode value, Consumer<ManifestObject> objects) {
        if (!(value instanceof ObjectNode fields)) {
            throw new ManifestException(
                    source.location("") + "expected an object with apiVersion and kind");
        }
        if (Json.text(fields, "kind").endsWith("List") && fields.has("items")) {
            var items = fields.get("items");
            for (int i = 0; i < items.size(); i++) {
                add(source.below("items[" + i + "]"), items.path(i), objects);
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
        objects.accept(manifest);
    }

    static GenericKubernetesResource read(FieldLineLocator source, ObjectNode fields) {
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
