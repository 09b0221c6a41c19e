package dev.kaptan.api.model.custom.value;

import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Collects what is wrong with a value, in the words of upstream's field errors. */
public final class SchemaFieldErrors {

    /** What upstream prints for an error that belongs to no field. */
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

    /** Takes out what was added since the size was {@code size}. */
    List<Cause> cutTo(int size) {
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
        add("FieldValueInvalid", field, "Invalid value: " + ErrorValueFormatter.quoted(value), detail);
    }

    /**
     * @param shown the value as the message prints it
     */
    public void invalidShown(String field, String shown, String detail) {
        add("FieldValueInvalid", field, "Invalid value: " + shown, detail);
    }

    public void wrongType(String field, String value, String detail) {
        add("FieldValueTypeInvalid", field, "Invalid value: " + ErrorValueFormatter.quoted(value), detail);
    }

    /**
     * @param supported in the order in which they are listed
     */
    public void notSupported(String field, JsonNode value, List<String> supported) {
        String known = String.join(", ", supported.stream().map(ErrorValueFormatter::quoted).toList());
        add(
                "FieldValueNotSupported",
                field,
                "Unsupported value: " + ErrorValueFormatter.shown(value),
                "supported values: " + known);
    }

    public void duplicate(String field, JsonNode value) {
        add("FieldValueDuplicate", field, "Duplicate value: " + ErrorValueFormatter.shown(value), "");
    }

    /** A text of more than {@code most} characters; upstream's message says bytes. */
    void tooLong(String field, long most) {
        add("FieldValueTooLong", field, "Too long", "may not be more than " + most + " bytes");
    }

    public void tooMany(String field, long found, long most) {
        add(
                "FieldValueTooMany",
                field,
                "Too many: " + found,
                "must have at most " + most + " items");
    }
}
