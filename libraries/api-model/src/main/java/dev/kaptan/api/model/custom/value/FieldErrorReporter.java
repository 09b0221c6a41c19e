package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.helpers.GoStrings;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Reports schema validation errors at one field path, with upstream's messages.
 *
 * @param prefix the path at which validation started; empty for a whole object
 */
record FieldErrorReporter(FieldErrors fieldErrors, String prefix, FieldPath path) {

    private String field() {
        String own = path.toString();
        if (prefix.isEmpty() || own.isEmpty()) {
            return prefix.isEmpty() && own.isEmpty() ? FieldErrors.NO_FIELD : prefix + own;
        }
        return prefix + "." + own;
    }

    private String message(String text) {
        return path + " in body " + text;
    }

    void invalid(String formatted, String text) {
        invalidWithMessage(formatted, message(text));
    }

    void invalidWithMessage(String formatted, String sentence) {
        fieldErrors.invalidValue(field(), formatted, sentence);
    }

    void wrongType(String expected, String found) {
        String text = "must be of type " + expected + ": " + GoStrings.quote(found);
        fieldErrors.wrongType(field(), found, message(text));
    }

    /** Adds an error that upstream reports at the validation root instead of at this path. */
    void composite(String text) {
        fieldErrors.invalid(prefix.isEmpty() ? FieldErrors.NO_FIELD : prefix, "", text);
    }

    void notSupported(JsonNode value, List<JsonNode> supported) {
        fieldErrors.notSupportedValue(
                field(),
                ErrorValueFormatter.format(value),
                supported.stream()
                        .map(each ->
                                each.isString() ? each.asString() : ErrorValueFormatter.json(each))
                        .toList());
    }

    void required(String name) {
        fieldErrors.required(
                new FieldErrorReporter(fieldErrors, prefix, path.field(name)).field(), "");
    }

    void tooLong(long max) {
        fieldErrors.tooLong(field(), max);
    }

    void tooMany(long found, long max) {
        fieldErrors.tooMany(field(), found, max);
    }
}
