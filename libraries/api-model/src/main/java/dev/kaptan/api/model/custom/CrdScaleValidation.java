package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

/** Validates the JSON paths of a CRD's {@code scale} subresource. */
final class CrdScaleValidation {

    private CrdScaleValidation() {}

    static void validate(JsonNode scale, String path, FieldErrors fieldErrors) {
        if (!scale.isObject()) {
            return;
        }
        validateReplicasPath(scale, "specReplicasPath", ".spec", path, fieldErrors);
        validateReplicasPath(scale, "statusReplicasPath", ".status", path, fieldErrors);
        String selector = scale.path("labelSelectorPath").asString("");
        String field = path + ".labelSelectorPath";
        if (!selector.isEmpty()
                && PrinterColumnValidation.isSimplePath(selector, field, fieldErrors)
                && !selector.startsWith(".spec.")
                && !selector.startsWith(".status.")) {
            fieldErrors.invalid(
                    field, selector, "should be a json path under either .spec or .status");
        }
    }

    private static void validateReplicasPath(
            JsonNode scale, String name, String parent, String path, FieldErrors fieldErrors) {
        String value = scale.path(name).asString("");
        String field = path + "." + name;
        if (value.isEmpty()) {
            fieldErrors.required(field, "");
        } else if (PrinterColumnValidation.isSimplePath(value, field, fieldErrors)
                && !value.startsWith(parent + ".")) {
            fieldErrors.invalid(field, value, "should be a json path under " + parent);
        }
    }
}
