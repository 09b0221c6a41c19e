package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates the fields of a custom resource that its Scale shows.
 *
 * @param scale the CRD version's {@code subresources.scale}, which may be missing
 */
record ScaleFieldValidation(JsonNode scale) {

    List<Cause> validate(ObjectNode object) {
        var errors = new FieldErrors();
        checkCount(object, scale.path("specReplicasPath").asString(""), errors);
        errors.addAll(validateStatus(object));
        return errors.causes();
    }

    List<Cause> validateStatus(ObjectNode object) {
        var errors = new FieldErrors();
        checkCount(object, scale.path("statusReplicasPath").asString(""), errors);
        String path = scale.path("labelSelectorPath").asString("");
        JsonNode selector = at(object, path);
        if (!selector.isMissingNode() && !selector.isString()) {
            errors.invalid(path, "", wrongType(path, selector, "string"));
        }
        return errors.causes();
    }

    private static void checkCount(ObjectNode object, String path, FieldErrors errors) {
        JsonNode count = at(object, path);
        if (count.isMissingNode()) {
            return;
        }
        if (!count.isIntegralNumber()) {
            errors.invalidValue(path, 0, wrongType(path, count, "int64"));
        } else if (count.asLong(0) < 0) {
            errors.invalidValue(path, count, "should be a non-negative integer");
        } else if (count.asLong(0) > Integer.MAX_VALUE) {
            errors.invalidValue(
                    path, count, "should be less than or equal to " + Integer.MAX_VALUE);
        }
    }

    private static JsonNode at(ObjectNode object, String path) {
        return path.isEmpty()
                ? object.missingNode()
                : Json.at(object, path.substring(1).split("\\.", -1));
    }

    private static String wrongType(String path, JsonNode value, String expected) {
        return "%s accessor error: %s is of another type, expected %s"
                .formatted(path, value, expected);
    }
}
