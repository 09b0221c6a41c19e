package dev.kaptan.api.model.status;

import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.GoStrings;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Collects the validation errors of an object, with the messages of upstream's <a
 * href="https://pkg.go.dev/k8s.io/apimachinery/pkg/util/validation/field">field errors</a>. Paths
 * are written as {@code spec.containers[0].name}.
 */
public final class FieldErrors {
    /** The field name that upstream prints for an error without a field. */
    public static final String NO_FIELD = "<nil>";

    private final List<Cause> causes = new ArrayList<>();

    /** Returns the errors collected so far. */
    public List<Cause> causes() {
        return List.copyOf(causes);
    }

    public boolean isEmpty() {
        return causes.isEmpty();
    }

    public void addAll(Collection<Cause> more) {
        causes.addAll(more);
    }

    private void add(String reason, String path, String message, String detail) {
        causes.add(new Cause(reason, detail.isEmpty() ? message : message + ": " + detail, path));
    }

    public void required(String path, String detail) {
        add("FieldValueRequired", path, "Required value", detail);
    }

    public void required(String path) {
        required(path, "");
    }

    /** Adds an error for an invalid string value. */
    public void invalid(String path, String value, String detail) {
        add("FieldValueInvalid", path, "Invalid value: " + GoStrings.quote(value), detail);
    }

    public void invalid(String path, long value, String detail) {
        add("FieldValueInvalid", path, "Invalid value: " + value, detail);
    }

    /** Adds an error for an invalid value that is printed unquoted, such as a JSON object. */
    public void invalidValue(String path, Object value, String detail) {
        add("FieldValueInvalid", path, "Invalid value: " + value, detail);
    }

    /** Adds one error for each message from a name validation. */
    public void invalid(String path, String value, List<String> messages) {
        messages.forEach(message -> invalid(path, value, message));
    }

    /** Requires a name to be present and to pass the given validation. */
    public void requireValidName(String path, String value, Function<String, List<String>> rule) {
        if (value.isEmpty()) {
            required(path);
        } else {
            invalid(path, value, rule.apply(value));
        }
    }

    /** Adds an error for an object with conflicting fields, without printing the object. */
    public void invalidWithoutValue(String path, String detail) {
        add("FieldValueInvalid", path, "Invalid value", detail);
    }

    public void immutable(String path, Object value) {
        String shown = value instanceof String text ? GoStrings.quote(text) : String.valueOf(value);
        invalidValue(path, shown, "field is immutable");
    }

    public void notSupported(String path, String value, Collection<String> supported) {
        String known =
                supported.stream().sorted().map(GoStrings::quote).collect(Collectors.joining(", "));
        add(
                "FieldValueNotSupported",
                path,
                "Unsupported value: " + GoStrings.quote(value),
                "supported values: " + known);
    }

    /** Adds an error for an unsupported value that is printed unquoted, such as a JSON list. */
    public void notSupportedValue(String path, Object value, Collection<String> supported) {
        String known = supported.stream().map(GoStrings::quote).collect(Collectors.joining(", "));
        add(
                "FieldValueNotSupported",
                path,
                "Unsupported value: " + value,
                "supported values: " + known);
    }

    public void duplicate(String path, String value) {
        duplicateValue(path, GoStrings.quote(value));
    }

    /** Adds an error for a duplicate value that is printed unquoted, such as a number. */
    public void duplicateValue(String path, Object value) {
        duplicateValue(path, value, "");
    }

    public void duplicateValue(String path, Object value, String detail) {
        add("FieldValueDuplicate", path, "Duplicate value: " + value, detail);
    }

    public void forbidden(String path, String detail) {
        add("FieldValueForbidden", path, "Forbidden", detail);
    }

    public void notFound(String path, String value) {
        add("FieldValueNotFound", path, "Not found: " + GoStrings.quote(value), "");
    }

    /** Adds an error for a value of more than {@code maxBytes} bytes. */
    public void tooLong(String path, long maxBytes) {
        add("FieldValueTooLong", path, "Too long", "may not be more than " + maxBytes + " bytes");
    }

    /** Adds an error for a list of more than {@code max} items. */
    public void tooMany(String path, long count, long max) {
        String message = "Too many: " + count;
        add("FieldValueTooMany", path, message, "must have at most " + max + " items");
    }

    public void requireNonNegative(String path, long value) {
        if (value < 0) {
            invalid(path, value, "must be greater than or equal to 0");
        }
    }

    public int size() {
        return causes.size();
    }

    /** Keeps the first {@code size} errors, and removes and returns the rest. */
    public List<Cause> truncate(int size) {
        List<Cause> tail = causes.subList(size, causes.size());
        List<Cause> cut = List.copyOf(tail);
        tail.clear();
        return cut;
    }

    public void wrongType(String field, String value, String detail) {
        add("FieldValueTypeInvalid", field, "Invalid value: " + GoStrings.quote(value), detail);
    }
}
