package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.json.GoValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;

/**
 * Validates the fields of a custom resource that its Scale shows.
 *
 * @param scale the CRD version's {@code subresources.scale}, which may be missing
 */
record ScaleFieldValidation(JsonNode scale) {

    void validate(Field object) {
        checkCount(at(object, "specReplicasPath"));
        validateStatus(object);
    }

    void validateStatus(Field object) {
        checkCount(at(object, "statusReplicasPath"));
        Field selector = at(object, "labelSelectorPath");
        if (!selector.value().isMissingNode() && !selector.value().isString()) {
            selector.invalid("", wrongType(selector, "string"));
        }
    }

    private static void checkCount(Field count) {
        if (count.value().isMissingNode()) {
            return;
        }
        if (!count.value().isIntegralNumber()) {
            count.invalidValue(0, wrongType(count, "int64"));
        } else {
            count.invalidIf(count.number() < 0, "should be a non-negative integer");
            count.invalidIf(
                    count.number() > Integer.MAX_VALUE,
                    "should be less than or equal to " + Integer.MAX_VALUE);
        }
    }

    private Field at(Field object, String setting) {
        String path = Json.text(scale, setting);
        return path.isEmpty()
                ? Field.at(path)
                : object.get(path.substring(1).split("\\.", -1)).reportedAt(path);
    }

    private static String wrongType(Field field, String expected) {
        return "%s accessor error: %s is of the type %s, expected %s"
                .formatted(
                        field.path(),
                        GoValueFormatter.of(field.value()),
                        GoValueFormatter.typeOf(field.value()),
                        expected);
    }
}
