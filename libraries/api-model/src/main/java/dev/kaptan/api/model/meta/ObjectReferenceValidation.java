package dev.kaptan.api.model.meta;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

import java.util.List;

/** What upstream asks of references to objects of any kind. */
public final class ObjectReferenceValidation {

    private ObjectReferenceValidation() {}

    /** A reference with the group of its kind. */
    public static void typed(JsonNode reference, String path, FieldErrors errors) {
        if (reference.has("apiGroup")) {
            String group = reference.path("apiGroup").asString("");
            errors.invalid(path + ".apiGroup", group, NameValidation.dnsSubdomain(group));
        }
        named(reference, path, errors);
    }

    public static void named(JsonNode reference, String path, FieldErrors errors) {
        for (String field : List.of("kind", "name")) {
            String value = reference.path(field).asString("");
            errors.name(path + "." + field, value, NameValidation::pathSegment);
        }
    }
}
