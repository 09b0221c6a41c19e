package dev.kaptan.api.model.generator;

import io.swagger.annotations.ApiModel;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Generates OpenAPI definitions for the declared kinds and all types that they refer to. */
final class OpenApiDefinitionCompiler {

    private static final String META = "io.k8s.apimachinery.pkg.apis.meta.v1";

    private record Task(Class<?> model, String name) {}

    private final KindDeclarations declarations;
    private final OpenApiDefinitionNames names;
    private final UnpublishedTypes unpublished;
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, ObjectNode> definitions = new TreeMap<>();

    OpenApiDefinitionCompiler(KindDeclarations declarations) {
        this.declarations = declarations;
        this.unpublished = new UnpublishedTypes(declarations);
        this.names =
                new OpenApiDefinitionNames(
                        declarations.types().keySet(), List.of(META, "io.k8s.api.core.v1"));
    }

    Map<String, ObjectNode> compile() {
        declarations.kinds().forEach(this::addRoots);
        while (!tasks.isEmpty()) {
            Task task = tasks.removeFirst();
            definitions.put(task.name(), definition(task));
        }
        declarations.types().forEach(this::addInlineSchema);
        unpublished.addDefinitions(definitions);
        addGroupVersionKinds();
        definitions.forEach(this::describeReferences);
        return definitions;
    }

    /**
     * Sets upstream's description on each {@code $ref} field. Falls back to the field's own
     * description, then to the first sentence of the referenced type's description.
     */
    private void describeReferences(String name, ObjectNode definition) {
        for (var field : definition.path("properties").properties()) {
            String reference = field.getValue().path("$ref").asString("");
            var type = definitions.get(reference.substring(reference.lastIndexOf('/') + 1));
            if (type != null) {
                String own = field.getValue().path("description").asString(firstSentence(type));
                String text = declarations.references().of(name, field.getKey(), own);
                if (!text.isEmpty()) {
                    ((ObjectNode) field.getValue()).put("description", text);
                }
            }
        }
    }

    private static String firstSentence(ObjectNode type) {
        return type.path("description").asString("").replaceFirst("(?s)(?<=\\.)\\s.*$", "");
    }

    private void addRoots(ObjectNode kind) {
        String goPackage = declarations.goPackage(kind);
        String name = kind.path("kind").asString();
        if (unpublished.isKind(goPackage + "." + name)) {
            return;
        }
        String model = kind.path("model").asString(modelName(kind, name));
        addRoot(model, goPackage + "." + name);
        if (kind.path("verbs").isMissingNode() || contains(kind, "list")) {
            addRoot(listModel(kind, model, name), goPackage + "." + name + "List");
        }
    }

    /**
     * Returns the model class name of a kind's list type. Unlike the kind's class name, it may have
     * no API group prefix.
     */
    private static String listModel(ObjectNode kind, String model, String name) {
        return OpenApiDefinitionNames.exists(model + "List")
                ? model + "List"
                : modelName(kind, name) + "List";
    }

    private static boolean contains(ObjectNode kind, String verb) {
        return kind.path("verbs").valueStream().anyMatch(v -> v.asString().equals(verb));
    }

    private static String modelName(ObjectNode kind, String name) {
        String version = kind.path("version").asString();
        return Character.toUpperCase(version.charAt(0)) + version.substring(1) + name;
    }

    private void addRoot(String model, String name) {
        Class<?> type = OpenApiDefinitionNames.model(model);
        names.assign(type, name);
        enqueue(type, name);
    }

    private void enqueue(Class<?> model, String name) {
        if (seen.add(name)) {
            tasks.addLast(new Task(model, name));
        }
    }

    private ObjectNode definition(Task task) {
        ObjectNode definition = JsonNodeFactory.instance.objectNode();
        ApiModel description = task.model().getAnnotation(ApiModel.class);
        if (description != null) {
            definition.put("description", description.description());
        }
        var introspector = new ModelClassIntrospector(type -> addReference(type, task.name()));
        Map<String, ObjectNode> properties = introspector.properties(task.model());
        if (!properties.isEmpty()) {
            ObjectNode json = definition.putObject("properties");
            properties.forEach(json::set);
        }
        List<String> required = ModelClassIntrospector.required(task.model());
        if (!required.isEmpty()) {
            required.forEach(definition.putArray("required")::add);
        }
        definition.put("type", "object");
        SchemaOverlay.apply(definition, task.name(), overlay(task.name()), declarations.types());
        return definition;
    }

    private @Nullable ObjectNode overlay(String name) {
        return declarations.types().get(name);
    }

    private String addReference(Class<?> model, String from) {
        String name = names.of(model, OpenApiDefinitionNames.goPackage(from));
        enqueue(model, name);
        return name;
    }

    /** Adds a type that has no model class and whose schema is written out in the declarations. */
    private void addInlineSchema(String name, ObjectNode type) {
        if (type.has("schema") && !definitions.containsKey(name)) {
            definitions.put(name, (ObjectNode) type.get("schema"));
        }
    }

    private void addGroupVersionKinds() {
        var byName = new LinkedHashMap<String, ObjectNode>();
        for (ObjectNode kind : declarations.kinds()) {
            String name = declarations.goPackage(kind) + "." + kind.path("kind").asString();
            byName.put(name, kind);
            byName.put(name + "List", kind);
        }
        byName.forEach((name, kind) -> {
            ObjectNode definition = definitions.get(name);
            if (definition != null) {
                definition
                        .putArray("x-kubernetes-group-version-kind")
                        .addObject()
                        .put("group", kind.path("group").asString(""))
                        .put("kind", OpenApiDefinitionNames.simpleName(name))
                        .put("version", kind.path("version").asString());
            }
        });
    }
}
