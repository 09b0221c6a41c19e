package dev.kaptan.api.model.custom;

import dev.kaptan.api.model.validation.Field;

/** Validates the JSON paths of a CRD's {@code scale} subresource. */
final class CrdScaleValidation {

    private CrdScaleValidation() {}

    static void validate(Field scale) {
        if (!scale.isObject()) {
            return;
        }
        validateReplicasPath(scale.get("specReplicasPath"), ".spec");
        validateReplicasPath(scale.get("statusReplicasPath"), ".status");
        Field selector = scale.get("labelSelectorPath");
        if (!selector.isEmpty() && PrinterColumnValidation.isSimplePath(selector)) {
            selector.invalidIf(
                    !selector.text().startsWith(".spec.")
                            && !selector.text().startsWith(".status."),
                    "should be a json path under either .spec or .status");
        }
    }

    private static void validateReplicasPath(Field path, String parent) {
        if (path.isEmpty()) {
            path.required("");
        } else if (PrinterColumnValidation.isSimplePath(path)) {
            path.invalidIf(
                    !path.text().startsWith(parent + "."), "should be a json path under " + parent);
        }
    }
}
