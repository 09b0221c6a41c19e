package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Reserves the names of the webhooks and policies that an API server reads from files (KEP-5793).
 */
final class StaticConfigurationNames {
    private static final String SUFFIX = ".static.k8s.io";
    private static final String RESERVED =
            "names ending with \""
                    + SUFFIX
                    + "\" are reserved for static manifest-based configurations and cannot be"
                    + " managed via the API";

    private StaticConfigurationNames() {}

    static void validate(Field object) {
        Field name = object.get("metadata", "name");
        name.invalidIf(name.text().endsWith(SUFFIX), RESERVED);
    }

    /** Returns the warning for an object that predates the rule. */
    static List<String> warnings(ObjectNode object) {
        Field name = Field.of(object).get("metadata", "name");
        return name.text().endsWith(SUFFIX) ? List.of(name.warning(RESERVED)) : List.of();
    }
}
