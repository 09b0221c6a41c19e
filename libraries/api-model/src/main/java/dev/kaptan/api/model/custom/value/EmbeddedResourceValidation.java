package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.schema.FieldTypeChecker;
import dev.kaptan.api.model.schema.TypeMismatchException;
import dev.kaptan.api.model.schema.UnknownFieldPruner;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prunes and validates embedded resources ({@code x-kubernetes-embedded-resource}). */
public final class EmbeddedResourceValidation {

    private static final List<String> RESOURCE_FIELDS = List.of("apiVersion", "kind", "metadata");

    private final FieldErrors fieldErrors = new FieldErrors();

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
    public static List<Cause> validate(StructuralSchema schema, JsonNode value, String field) {
        var rules = new EmbeddedResourceValidation();
        rules.validateValue(schema, value, new KeyedFieldPath(field));
        return rules.fieldErrors.causes();
    }

    private void validateValue(StructuralSchema schema, JsonNode value, KeyedFieldPath path) {
        if (value instanceof ObjectNode object) {
            if (schema.embeddedResource()) {
                validateResource(object, path);
            }
            for (Map.Entry<String, JsonNode> entry : object.properties()) {
                StructuralSchema field = schema.field(entry.getKey());
                if (field != null && entry.getValue().isContainer()) {
                    validateValue(field, entry.getValue(), path.of(schema, entry.getKey()));
                }
            }
        } else if (value.isArray() && schema.items() != null) {
            for (int i = 0; i < value.size(); i++) {
                if (value.get(i).isContainer()) {
                    validateValue(schema.items(), value.get(i), path.element(i));
                }
            }
        }
    }

    private void validateResource(ObjectNode object, KeyedFieldPath path) {
        validateApiVersion(object.path("apiVersion"), path.field("apiVersion").text());
        validateKind(object.path("kind"), path.field("kind").text());
        if (object.has("metadata")) {
            validateMetadata(object.get("metadata"), path);
        }
    }

    private void validateApiVersion(JsonNode value, String field) {
        if (requireString(value, field)
                && value.asString().chars().filter(c -> c == '/').count() > 1) {
            fieldErrors.invalid(
                    field, value.asString(), "unexpected GroupVersion string: " + value.asString());
        }
    }

    private void validateKind(JsonNode value, String field) {
        if (requireString(value, field)) {
            List<String> wrong =
                    NameValidation.dns1035Label(value.asString().toLowerCase(Locale.ROOT));
            if (!wrong.isEmpty()) {
                fieldErrors.invalid(
                        field,
                        value.asString(),
                        "may have mixed case, but should otherwise match: "
                                + String.join(",", wrong));
            }
        }
    }

    private boolean requireString(JsonNode value, String field) {
        if (value.isMissingNode()) {
            fieldErrors.required(field, "");
        } else if (!value.isString()) {
            fieldErrors.invalidValue(field, ErrorValueFormatter.format(value), "must be a string");
        } else if (value.asString().isEmpty()) {
            fieldErrors.invalid(field, "", "must not be empty");
        } else {
            return true;
        }
        return false;
    }

    private void validateMetadata(JsonNode metadata, KeyedFieldPath path) {
        ObjectNode resource = Json.object();
        resource.set("metadata", metadata.deepCopy());
        try {
            FieldTypeChecker.check(resource, ObjectMetaSchema.RESOURCE);
        } catch (TypeMismatchException e) {
            fieldErrors.invalidValue(
                    path.field("metadata").text(),
                    ErrorValueFormatter.format(metadata),
                    String.valueOf(e.getMessage()));
            return;
        }
        ObjectNode checked = Json.ensureObject(resource, "metadata");
        if (checked.path("name").asString("").isEmpty()) {
            checked.put("name", "unnamed");
        }
        var errors = new FieldErrors();
        ObjectMetaValidation.validateCreate(
                resource, checked.has("namespace"), NameValidation::pathSegment, errors);
        for (Cause cause : errors.causes()) {
            String field = path.field(cause.field()).text();
            fieldErrors.addAll(List.of(new Cause(cause.reason(), cause.message(), field)));
        }
    }
}
