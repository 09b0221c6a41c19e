package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.validation.Field;
import dev.kaptan.helpers.GoStrings;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Reports schema validation errors at one field path, with upstream's messages.
 *
 * @param root where validation started; its path is empty for a whole object
 */
record FieldErrorReporter(Field root, FieldPath path) {

    private Field field() {
        String own = path.toString();
        return own.isEmpty() ? start() : root.get(own);
    }

    private Field start() {
        return root.path().isEmpty() ? root.reportedAt(Field.NO_FIELD) : root;
    }

    private String message(String text) {
        return path + " in body " + text;
    }

    void invalid(String formatted, String text) {
        invalidWithMessage(formatted, message(text));
    }

    void invalidWithMessage(String formatted, String sentence) {
        field().invalidValue(formatted, sentence);
    }

    void wrongType(String expected, String found) {
        String text = "must be of type " + expected + ": " + GoStrings.quote(found);
        field().wrongType(found, message(text));
    }

    /** Adds an error that upstream reports at the validation root instead of at this path. */
    void composite(String text) {
        start().invalid("", text);
    }

    void notSupported(JsonNode value, List<JsonNode> supported) {
        field().notSupported(
                        ErrorValueFormatter.format(value),
                        supported.stream()
                                .map(each ->
                                        each.isString()
                                                ? each.asString()
                                                : ErrorValueFormatter.json(each))
                                .toList());
    }

    void required(String name) {
        new FieldErrorReporter(root, path.field(name)).field().required("");
    }

    void tooLong(long max) {
        field().tooLong(max);
    }

    void tooMany(long found, long max) {
        field().tooMany(found, max);
    }
}
