package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The resources and types of the stable versions in a Swagger 2.0 document, without descriptions.
 *
 * @param resources by version and path, for example {@code apps/v1 deployments/scale}
 * @param types the fields of each type, each with the type that it refers to, or empty for plain
 *     fields
 */
record ApiSurface(
        SortedMap<String, ResourceSurface> resources,
        SortedMap<String, Map<String, String>> types) {

    private static final Pattern PATH =
            Pattern.compile(
                    "/apis?/(?:([^/]+)/)?(v\\d+)/(?:namespaces/\\{namespace}/)?([^/{]+)"
                            + "(?:/\\{name}(?:/([^/{]+))?)?(?:/\\{path})?");

    private static final Pattern PACKAGE =
            Pattern.compile("^io\\.k8s\\.(?:api|.*\\.pkg(?:\\.apis)?)\\.(?=[^.]+\\.[^.]+)");

    private static final String GVK = "x-kubernetes-group-version-kind";

    private static final Map<String, String> VERBS = Map.of("post", "create", "put", "update");

    /**
     * @param type the type of its objects, or {@code -} if the document has none
     */
    record ResourceSurface(String type, SortedSet<String> verbs) {}

    static ApiSurface of(JsonNode document) {
        var names = new HashMap<String, String>();
        for (var definition : document.path("definitions").properties()) {
            for (var kind : definition.getValue().path(GVK)) {
                names.put(name(kind), definition.getKey());
            }
        }
        var resources = new TreeMap<String, ResourceSurface>();
        var roots = new TreeSet<String>();
        for (var path : document.path("paths").properties()) {
            var match = PATH.matcher(path.getKey());
            if (match.matches()) {
                var group = match.group(1) == null ? "" : match.group(1) + "/";
                var sub = match.group(4) == null ? "" : "/" + match.group(4);
                var key = group + match.group(2) + " " + match.group(3) + sub;
                for (var operation : path.getValue()) {
                    var action = operation.path("x-kubernetes-action").asString("");
                    if (!action.isEmpty()) {
                        var definition = names.get(name(operation.path(GVK)));
                        if (definition != null) {
                            roots.add(definition);
                        }
                        resources
                                .computeIfAbsent(
                                        key,
                                        absent ->
                                                new ResourceSurface(
                                                        shortName(definition), new TreeSet<>()))
                                .verbs()
                                .add(VERBS.getOrDefault(action, action));
                    }
                }
            }
        }
        return new ApiSurface(resources, types(document.path("definitions"), roots));
    }

    private static String name(JsonNode kind) {
        return Json.text(kind, "group")
                + "/"
                + Json.text(kind, "version")
                + " "
                + Json.text(kind, "kind");
    }

    private static String shortName(@Nullable String definition) {
        return definition == null ? "-" : PACKAGE.matcher(definition).replaceFirst("");
    }

    /** Returns the root types and all types that they contain. */
    private static SortedMap<String, Map<String, String>> types(
            JsonNode definitions, SortedSet<String> roots) {
        var types = new TreeMap<String, Map<String, String>>();
        var left = new ArrayDeque<>(roots);
        while (!left.isEmpty()) {
            var name = left.poll();
            var fields = new TreeMap<String, String>();
            if (types.putIfAbsent(shortName(name), fields) == null) {
                for (var field : definitions.path(name).path("properties").properties()) {
                    var type = reference(field.getValue());
                    fields.put(field.getKey(), type.isEmpty() ? "" : shortName(type));
                    if (!type.isEmpty()) {
                        left.add(type);
                    }
                }
            }
        }
        types.values().removeIf(Map::isEmpty);
        return types;
    }

    private static String reference(JsonNode schema) {
        for (var part = schema; part.isObject(); ) {
            if (part.has("$ref")) {
                var target = part.path("$ref").asString();
                return target.substring(target.lastIndexOf('/') + 1);
            }
            part = part.has("items") ? part.path("items") : part.path("additionalProperties");
        }
        return "";
    }

    /** Formats one resource or type per line. Type lines start with {@code :}. */
    String text() {
        var lines = new ArrayList<String>();
        resources.forEach((name, resource) ->
                lines.add(name + " " + resource.type() + " " + String.join(" ", resource.verbs())));
        types.forEach((name, fields) -> {
            var line = new StringBuilder(":").append(name);
            fields.forEach((field, type) ->
                    line.append(' ').append(field).append(type.isEmpty() ? "" : ":" + type));
            lines.add(line.toString());
        });
        return String.join("\n", lines) + "\n";
    }

    static ApiSurface parse(List<String> lines) {
        var resources = new TreeMap<String, ResourceSurface>();
        var types = new TreeMap<String, Map<String, String>>();
        for (var line : lines) {
            var words = line.split(" ");
            if (line.startsWith(":")) {
                var fields = new LinkedHashMap<String, String>();
                for (int i = 1; i < words.length; i++) {
                    var parts = words[i].split(":", 2);
                    fields.put(parts[0], parts.length == 1 ? "" : parts[1]);
                }
                types.put(words[0].substring(1), fields);
            } else {
                var verbs = new TreeSet<>(Arrays.asList(words).subList(3, words.length));
                resources.put(words[0] + " " + words[1], new ResourceSurface(words[2], verbs));
            }
        }
        return new ApiSurface(
                Collections.unmodifiableSortedMap(resources),
                Collections.unmodifiableSortedMap(types));
    }
}
