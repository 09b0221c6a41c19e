package dev.kaptan.api.model.decode;

import dev.kaptan.api.model.status.ApiException;

/** How a write handles unknown fields: the {@code fieldValidation} query parameter. */
public enum FieldValidation {
    IGNORE,
    WARN,
    STRICT;

    /**
     * Parses the query parameter. An empty value means {@code Warn}.
     *
     * @throws ApiException BadRequest for an unknown value
     */
    public static FieldValidation of(String parameter) {
        return switch (parameter) {
            case "", "Warn" -> WARN;
            case "Ignore" -> IGNORE;
            case "Strict" -> STRICT;
            default ->
                    throw ApiException.badRequest(
                            "fieldValidation parameter unsupported: \""
                                    + parameter
                                    + "\", supported values: \"Ignore\", \"Strict\", \"Warn\"");
        };
    }
}
