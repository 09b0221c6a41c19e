package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;

/** An integer or a percentage such as {@code 25%}. */
record IntOrPercent(JsonNode value) {

    static IntOrPercent of(JsonNode value) {
        return new IntOrPercent(value);
    }

    boolean isZero() {
        return value.isNumber() ? value.asLong() == 0 : value.asString("").equals("0%");
    }

    String format() {
        return value.toString();
    }

    void validate(String path, boolean atMost100Percent, FieldErrors errors) {
        if (value.isNumber()) {
            errors.requireNonNegative(path, value.asLong());
            return;
        }
        String text = value.asString("");
        if (!text.matches("[0-9]+%")) {
            errors.invalid(
                    path,
                    text,
                    "a valid percent string must be a numeric string followed by an ending '%'"
                            + " (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')");
        } else if (atMost100Percent && text.length() > 3 && !text.equals("100%")) {
            errors.invalid(path, text, "must not be greater than 100%");
        }
    }
}
