package dev.kaptan.api.model.generator;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayDeque;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds a field table, keyed by field number, for the protobuf message of each OpenAPI definition.
 * A field that JSON inlines, such as {@code Volume.volumeSource}, gets an empty name.
 */
final class ProtobufMessageCompiler {

    private static final String MODELS = "io.kubernetes.client.proto.";
    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1";

    private final Map<String, ObjectNode> definitions;
    private final GoFields goFields;
    private final Map<String, ObjectNode> messages = new TreeMap<>();
    private final ArrayDeque<Descriptor> tasks = new ArrayDeque<>();

    ProtobufMessageCompiler(Map<String, ObjectNode> definitions, GoFields goFields) {
        this.definitions = definitions;
        this.goFields = goFields;
    }

    /** Returns the messages of all definitions and of the types nested in them. */
    Map<String, ObjectNode> compile() {
        definitions.keySet().stream()
                .map(ProtobufMessageCompiler::descriptor)
                .forEach(this::enqueue);
        enqueue(descriptor(META + ".PartialObjectMetadata"));
        while (!tasks.isEmpty()) {
            var message = tasks.removeFirst();
            if (!messages.containsKey(message.getFullName())) {
                messages.put(message.getFullName(), fields(message));
            }
        }
        return messages;
    }

    private void enqueue(@Nullable Descriptor message) {
        if (message != null) {
            tasks.addLast(message);
        }
    }

    private ObjectNode fields(Descriptor message) {
        var json = JsonNodeFactory.instance.objectNode();
        for (var field : message.getFields()) {
            json.set(String.valueOf(field.getNumber()), field(message, field));
        }
        return json;
    }

    private ObjectNode field(Descriptor owner, FieldDescriptor field) {
        var json = JsonNodeFactory.instance.objectNode();
        var name = jsonName(owner, field);
        json.put("name", name);
        if (field.isMapField()) {
            var value = field.getMessageType().findFieldByName("value");
            return describe(json, value).put("shape", "map");
        }
        if (field.isRepeated()) {
            json.put("shape", "list");
        } else if (goFields.keepsZero(definitionName(owner), name)) {
            json.put("zero", true);
        }
        return describe(json, field);
    }

    private ObjectNode describe(ObjectNode json, FieldDescriptor field) {
        json.put("type", field.getType().name().toLowerCase(Locale.ROOT));
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            json.put("message", field.getMessageType().getFullName());
            enqueue(field.getMessageType());
        }
        return json;
    }

    /**
     * Returns the JSON property name of a protobuf field. The names can differ, as for the protobuf
     * fields {@code Webhooks}, {@code aPIGroup}, {@code xKubernetesListType} and {@code ref}.
     */
    private String jsonName(Descriptor owner, FieldDescriptor field) {
        var properties = properties(owner);
        if (properties == null || properties.has(field.getName())) {
            return field.getName();
        }
        boolean inlined = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
        return properties
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(property -> normalize(property).equals(normalize(field.getName())))
                .findFirst()
                .orElse(inlined ? "" : field.getName());
    }

    private @Nullable JsonNode properties(Descriptor owner) {
        var definition = definitions.get(definitionName(owner));
        return definition == null ? null : definition.get("properties");
    }

    private static String normalize(String name) {
        return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
    }

    /** Returns {@code io.k8s.api.core.v1.PodSpec} for {@code k8s.io.api.core.v1.PodSpec}. */
    private static String definitionName(Descriptor message) {
        return message.getFullName().replaceFirst("^k8s\\.io\\.", "io.k8s.").replace('_', '-');
    }

    /** Returns the protobuf message for an OpenAPI definition, or null if upstream has none. */
    private static @Nullable Descriptor descriptor(String definition) {
        var file = file(OpenApiDefinitionNames.goPackage(definition));
        return file == null
                ? null
                : file.findMessageTypeByName(OpenApiDefinitionNames.simpleName(definition));
    }

    /**
     * Returns the protobuf file descriptor of a Go package, or null. It comes from a generated
     * class, such as {@code V1Apps} for {@code io.k8s.api.apps.v1}.
     */
    private static @Nullable FileDescriptor file(String goPackage) {
        var parts = goPackage.split("\\.");
        var version = parts[parts.length - 1];
        var group = parts[parts.length - 2];
        var suffix = group.equals("core") ? "" : capitalize(group);
        var type = goPackage.equals(META) ? "Meta" : capitalize(version) + suffix;
        try {
            return (FileDescriptor)
                    Class.forName(MODELS + type).getMethod("getDescriptor").invoke(null);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    private static String capitalize(String word) {
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }
}
