package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Adds the kinds, types and fields that the published model lacks, from {@code unpublished}
 * entries:
 *
 * <pre>
 * PodStatus:
 *   fields:
 *     volumeHealth: {number: 22, type: PodVolumeHealth, list: {map: [name]}, description: ...}
 * PodVolumeHealth:
 *   description: ...
 *   fields:
 *     name: {number: 1, type: string, required: true, description: ...}
 * </pre>
 *
 * <p>The {@code number} is that of the protobuf field. The {@code type} is a scalar, a type of the
 * same package, or a qualified type such as {@code meta.v1.Time}. A {@code list} is written as in
 * {@link SchemaOverlay}, and {@code shape: map} declares a map with string keys. {@code pointer}
 * marks a field whose zero value differs from unset. A kind gets its metadata and its list type
 * implicitly.
 */
final class UnpublishedTypes {

    private static final Set<String> SCALARS = Set.of("string", "bool", "bytes", "int32", "int64");
    private static final String WRAPS_STRINGS = "wrapsStrings";
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Map<String, ObjectNode> types = new TreeMap<>();
    private final Set<String> kinds = new HashSet<>();
    private final Set<String> known = new HashSet<>();

    UnpublishedTypes(KindDeclarations declarations) {
        declarations.unpublished().forEach((name, type) -> types.put(name, type.deepCopy()));
        for (ObjectNode kind : declarations.kinds()) {
            String name = declarations.goPackage(kind) + "." + kind.path("kind").asString();
            ObjectNode type = types.get(name);
            if (type != null && type.has("description")) {
                addKind(name, type);
            }
        }
        known.addAll(types.keySet());
        known.addAll(declarations.types().keySet());
    }

    private void addKind(String name, ObjectNode type) {
        String kind = OpenApiDefinitionNames.simpleName(name);
        addField(type, "metadata", 1, "meta.v1.ObjectMeta", "Standard object metadata.");
        ObjectNode list = JSON.objectNode().put("description", "A list of " + kind + " objects.");
        addField(list, "metadata", 1, "meta.v1.ListMeta", "Standard list metadata.");
        addField(list, "items", 2, kind, "The objects.").put("shape", "list").put("required", true);
        types.put(name + "List", list);
        kinds.addAll(List.of(name, name + "List"));
    }

    private static ObjectNode addField(
            ObjectNode owner, String name, int number, String type, String description) {
        return owner.withObject("fields")
                .putObject(name)
                .put("number", number)
                .put("type", type)
                .put("description", description);
    }

    /** Returns whether the published model has no class for this kind. */
    boolean isKind(String definition) {
        return kinds.contains(definition);
    }

    void addDefinitions(Map<String, ObjectNode> definitions) {
        types.forEach((name, type) -> {
            if (type.has("description")) {
                definitions.put(name, newDefinition(name, type));
            }
            if (type.has("fields")) {
                ObjectNode definition = definitions.get(name);
                if (definition == null) {
                    throw new IllegalArgumentException(
                            name + " is not in the published model, so it needs a description");
                }
                addProperties(name, type, definition, definitions.keySet());
            }
        });
    }

    private ObjectNode newDefinition(String name, ObjectNode type) {
        ObjectNode definition = JSON.objectNode().put("type", "object");
        definition.set("description", type.get("description"));
        if (type.path("atomic").asBoolean(false)) {
            definition.put("x-kubernetes-map-type", "atomic");
        }
        if (kinds.contains(name)) {
            ObjectNode properties = definition.putObject("properties");
            properties.set(
                    "apiVersion",
                    scalar("string")
                            .put("description", "The group and version of the object's schema."));
            properties.set("kind", scalar("string").put("description", "The kind of the object."));
        }
        return definition;
    }

    private void addProperties(
            String owner, ObjectNode type, ObjectNode definition, Set<String> published) {
        var properties = new TreeMap<String, JsonNode>();
        definition.path("properties").forEachEntry(properties::put);
        for (var field : type.path("fields").properties()) {
            if (properties.put(field.getKey(), property(owner, field.getValue(), published))
                    != null) {
                throw new IllegalArgumentException(
                        "%s.%s is published by now: remove its declaration"
                                .formatted(owner, field.getKey()));
            }
            if (field.getValue().path("required").asBoolean(false)) {
                definition.withArray("required").add(field.getKey());
            }
        }
        definition.putObject("properties").setAll(properties);
    }

    private ObjectNode property(String owner, JsonNode field, Set<String> published) {
        ObjectNode value = schema(owner, field.path("type").asString(), published);
        ObjectNode property =
                switch (shape(field)) {
                    case "list" -> JSON.objectNode().put("type", "array").set("items", value);
                    case "map" ->
                            JSON.objectNode()
                                    .put("type", "object")
                                    .set("additionalProperties", value);
                    default -> value;
                };
        property.set("description", field.get("description"));
        if (field.has("list")) {
            SchemaOverlay.list(property, field.get("list"));
        }
        if (field.has("default")) {
            property.set("default", field.get("default"));
        }
        return property;
    }

    private static String shape(JsonNode field) {
        return field.has("list") ? "list" : field.path("shape").asString("one");
    }

    private ObjectNode schema(String owner, String type, Set<String> published) {
        if (SCALARS.contains(type)) {
            return scalar(type);
        }
        String name = resolve(owner, type);
        ObjectNode declared = types.get(name);
        if (declared == null && !published.contains(name)) {
            throw new IllegalArgumentException(owner + " refers to the unknown type " + type);
        }
        return declared != null && declared.has(WRAPS_STRINGS)
                ? JSON.objectNode().put("type", "array").set("items", scalar("string"))
                : ModelClassIntrospector.ref(name);
    }

    private static ObjectNode scalar(String type) {
        return switch (type) {
            case "string" -> ModelClassIntrospector.typed("string", "");
            case "bool" -> ModelClassIntrospector.typed("boolean", "");
            case "bytes" -> ModelClassIntrospector.typed("string", "byte");
            default -> ModelClassIntrospector.typed("integer", type);
        };
    }

    private String resolve(String owner, String type) {
        return type.contains(".")
                ? known.stream().filter(name -> name.endsWith("." + type)).findFirst().orElse(type)
                : OpenApiDefinitionNames.goPackage(owner) + "." + type;
    }

    /** Returns how Go encodes the fields, as lines for {@link GoFields}. */
    List<String> goFields() {
        var lines = new ArrayList<String>();
        types.forEach((name, type) ->
                type.path("fields")
                        .forEachEntry((field, declared) ->
                                lines.add(name + " " + field + goMarker(declared))));
        return lines;
    }

    private static String goMarker(JsonNode field) {
        if (field.has("pointer")) {
            return "*";
        }
        boolean isStruct =
                shape(field).equals("one") && !SCALARS.contains(field.path("type").asString());
        return isStruct || field.has("required") ? "!" : "";
    }

    /** Adds the fields to the tables that {@link ProtobufMessageCompiler} has built. */
    void addMessages(Map<String, ObjectNode> messages, GoFields goFields) {
        types.forEach((name, type) -> {
            ObjectNode message =
                    messages.computeIfAbsent(messageName(name), absent -> JSON.objectNode());
            if (type.has(WRAPS_STRINGS)) {
                message.putObject("1")
                        .put("name", "items")
                        .put("shape", "list")
                        .put("type", "string");
            }
            type.path("fields")
                    .forEachEntry((field, declared) ->
                            message.set(
                                    declared.path("number").asString(),
                                    messageField(name, field, declared)
                                            .put("zero", goFields.keepsZero(name, field))));
        });
    }

    private ObjectNode messageField(String owner, String name, JsonNode field) {
        String type = field.path("type").asString();
        ObjectNode json = JSON.objectNode().put("name", name).put("shape", shape(field));

        return SCALARS.contains(type)
                ? json.put("type", type)
                : json.put("type", "message").put("message", messageName(resolve(owner, type)));
    }

    private static String messageName(String definition) {
        return definition.replaceFirst("^io\\.k8s\\.", "k8s.io.");
    }
}
