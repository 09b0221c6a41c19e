package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.schema.UnknownFieldPruner;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Prunes and validates embedded resources ({@code x-kubernetes-embedded-resource}). */
public final class EmbeddedResourceValidation {

    private static final List<String> RESOURCE_FIELDS = List.of("apiVersion", "kind", "metadata");

    private EmbeddedResourceValidation() {}

    static boolean isResourceField(String name) {
        return RESOURCE_FIELDS.contains(name);
    }

    /**
     * Removes unknown fields and nulls from an embedded resource's metadata. Adds the unknown paths
     * to {@code found}.
     */
    static void prune(JsonNode metadata, String path, List<String> found) {
        if (metadata instanceof ObjectNode object) {
            for (String unknown : UnknownFieldPruner.removeFrom(object, ObjectMetaSchema.SCHEMA)) {
                found.add(path + "." + unknown);
            }
        }
    }

    /**
     * Validates the {@code apiVersion}, {@code kind} and {@code metadata} of the resources embedded
     * in {@code value}.
     */
    public static void validate(StructuralSchema schema, Field value) {
        if (schema.embeddedResource() && value.isObject()) {
            validateResource(value);
        }
        schema.forEachContainer(value, EmbeddedResourceValidation::validate);
    }

    private static void validateResource(Field object) {
        Field version = object.get("apiVersion");
        if (requireString(version)) {
            version.invalidIf(
                    version.text().indexOf('/') != version.text().lastIndexOf('/'),
                    "unexpected GroupVersion string: " + version.text());
        }
        if (requireString(object.get("kind"))) {
            object.get("kind").check(NameValidation::kind);
        }
        if (object.value().has("metadata")) {
            validateMetadata(object);
        }
    }

    private static boolean requireString(Field field) {
        if (field.value().isMissingNode()) {
            field.required("");
        } else if (!field.value().isString()) {
            field.invalidValue(ErrorValueFormatter.format(field.value()), "must be a string");
        } else if (field.isEmpty()) {
            field.invalid("must not be empty");
        } else {
            return true;
        }
        return false;
    }

    private static void validateMetadata(Field object) {
        Field metadata = object.get("metadata");
        ObjectNode resource = Json.object().set("metadata", metadata.value().deepCopy());
        try {
            FieldTypeChecker.check(resource, ObjectMetaSchema.RESOURCE);
        } catch (TypeMismatchException e) {
            metadata.invalidValue(
                    ErrorValueFormatter.format(metadata.value()),
                    String.valueOf(e.getMessage())
                            .replace("field .metadata.", "field ObjectMeta.")
                            .replace(
                                    "struct field .metadata of type map[string]interface {}",
                                    "value of type v1.ObjectMeta"));
            return;
        }
        ObjectNode checked = Json.ensureObject(resource, "metadata");
        if (checked.path("name").asString("").isEmpty()) {
            checked.put("name", "unnamed");
        }
        ObjectMetaValidation.validateCreate(
                object.with(resource), checked.has("namespace"), NameValidation::pathSegment);
    }
}
