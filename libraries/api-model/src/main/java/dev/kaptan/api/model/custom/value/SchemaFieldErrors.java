package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects field errors from CRD and custom resource validation, with upstream's messages. */
public final class SchemaFieldErrors {

    /** The field name that upstream prints for an error without a field. */
    public static final String NO_FIELD = "<nil>";

    private final List<Cause> causes = new ArrayList<>();

    public List<Cause> causes() {
        return List.copyOf(causes);
    }

    public int size() {
        return causes.size();
    }

    public boolean isEmpty() {
        return causes.isEmpty();
    }

    public void addAll(Collection<Cause> more) {
        causes.addAll(more);
    }

    /** Removes and returns the errors after the first {@code size}. */
    List<Cause> truncate(int size) {
        List<Cause> tail = causes.subList(size, causes.size());
        List<Cause> cut = List.copyOf(tail);
        tail.clear();
        return cut;
    }

    private void add(String reason, String field, String message, String detail) {
        causes.add(new Cause(reason, detail.isEmpty() ? message : message + ": " + detail, field));
    }

    public void required(String field, String detail) {
        add("FieldValueRequired", field, "Required value", detail);
    }

    public void forbidden(String field, String detail) {
        add("FieldValueForbidden", field, "Forbidden", detail);
    }

    public void invalid(String field, String value, String detail) {
        add(
                "FieldValueInvalid",
                field,
                "Invalid value: " + ErrorValueFormatter.quoted(value),
                detail);
    }

    /**
     * @param formatted the value, already formatted for the message
     */
    public void invalidFormatted(String field, String formatted, String detail) {
        add("FieldValueInvalid", field, "Invalid value: " + formatted, detail);
    }

    public void wrongType(String field, String value, String detail) {
        add(
                "FieldValueTypeInvalid",
                field,
                "Invalid value: " + ErrorValueFormatter.quoted(value),
                detail);
    }

    /**
     * @param supported the supported values, in the order to list them
     */
    public void notSupported(String field, JsonNode value, List<String> supported) {
        String known =
                String.join(", ", supported.stream().map(ErrorValueFormatter::quoted).toList());
        add(
                "FieldValueNotSupported",
                field,
                "Unsupported value: " + ErrorValueFormatter.format(value),
                "supported values: " + known);
    }

    public void duplicate(String field, JsonNode value) {
        add(
                "FieldValueDuplicate",
                field,
                "Duplicate value: " + ErrorValueFormatter.format(value),
                "");
    }

    /** Reports a string of more than {@code max} characters. Upstream's message says bytes. */
    void tooLong(String field, long max) {
        add("FieldValueTooLong", field, "Too long", "may not be more than " + max + " bytes");
    }

    public void tooMany(String field, long found, long max) {
        add(
                "FieldValueTooMany",
                field,
                "Too many: " + found,
                "must have at most " + max + " items");
    }
}
