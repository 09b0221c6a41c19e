package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** Validates references to objects of any kind as upstream does. */
public final class ObjectReferenceValidation {

    private ObjectReferenceValidation() {}

    /** Validates a reference that includes the API group of its kind. */
    public static void validateTyped(JsonNode reference, String path, FieldErrors errors) {
        if (reference.hasNonNull("apiGroup")) {
            String group = reference.path("apiGroup").asString("");
            errors.invalid(path + ".apiGroup", group, NameValidation.dnsSubdomain(group));
        }
        validateKindAndName(reference, path, errors);
    }

    public static void validateKindAndName(JsonNode reference, String path, FieldErrors errors) {
        for (String field : List.of("kind", "name")) {
            String value = reference.path(field).asString("");
            errors.requireValidName(path + "." + field, value, NameValidation::pathSegment);
        }
    }
}
