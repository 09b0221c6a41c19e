package dev.kaptan.api.model.custom.value;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Reports what is wrong at one place. Upstream's messages repeat the path, and a value that is a
 * default has a field of its own before it.
 *
 * @param prefix the field that the checked value stands in; empty for whole objects
 */
record ErrorLocation(SchemaFieldErrors faults, String prefix, FieldPath path) {

    private String field() {
        String own = path.toString();
        if (prefix.isEmpty() || own.isEmpty()) {
            return prefix.isEmpty() && own.isEmpty() ? SchemaFieldErrors.NO_FIELD : prefix + own;
        }
        return own.startsWith("[") ? prefix + own : prefix + "." + own;
    }

    private String sentence(String text) {
        return path + " in body " + text;
    }

    void invalid(String shown, String text) {
        invalidSentence(shown, sentence(text));
    }

    void invalidSentence(String shown, String sentence) {
        faults.invalidShown(field(), shown, sentence);
    }

    void wrongType(String expected, String found) {
        String text = "must be of type " + expected + ": " + ErrorValueFormatter.quoted(found);
        faults.wrongType(field(), found, sentence(text));
    }

    /** An error that upstream reports without a field. */
    void composite(String text) {
        faults.invalid(prefix.isEmpty() ? SchemaFieldErrors.NO_FIELD : prefix, "", text);
    }

    void notSupported(JsonNode value, List<JsonNode> supported) {
        faults.notSupported(
                field(),
                value,
                supported.stream()
                        .map(each -> each.isString() ? each.asString() : ErrorValueFormatter.json(each))
                        .toList());
    }

    void required(String name) {
        faults.required(new ErrorLocation(faults, prefix, path.field(name)).field(), "");
    }

    void tooLong(long most) {
        faults.tooLong(field(), most);
    }

    void tooMany(long found, long most) {
        faults.tooMany(field(), found, most);
    }
}
