package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.custom.value.SchemaFieldErrors;

import tools.jackson.databind.JsonNode;

/** The paths of the {@code scale} subresource. */
final class CrdScaleValidation {

    private CrdScaleValidation() {}

    static void check(JsonNode scale, String path, SchemaFieldErrors faults) {
        if (!scale.isObject()) {
            return;
        }
        replicas(scale, "specReplicasPath", ".spec", path, faults);
        replicas(scale, "statusReplicasPath", ".status", path, faults);
        String selector = scale.path("labelSelectorPath").asString("");
        String field = path + ".labelSelectorPath";
        if (!selector.isEmpty()
                && PrinterColumnValidation.isSimplePath(selector, field, faults)
                && !selector.startsWith(".spec.")
                && !selector.startsWith(".status.")) {
            faults.invalid(field, selector, "should be a json path under either .spec or .status");
        }
    }

    private static void replicas(
            JsonNode scale, String name, String parent, String path, SchemaFieldErrors faults) {
        String value = scale.path(name).asString("");
        String field = path + "." + name;
        if (value.isEmpty()) {
            faults.required(field, "");
        } else if (PrinterColumnValidation.isSimplePath(value, field, faults)
                && !value.startsWith(parent + ".")) {
            faults.invalid(field, value, "should be a json path under " + parent);
        }
    }
}
