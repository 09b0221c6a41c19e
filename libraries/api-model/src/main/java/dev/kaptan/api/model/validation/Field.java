package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.json.ZeroTime;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.helpers.GoStrings;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A value of an object under validation, with its path. Like Go, the accessors return the zero
 * value of a field that is absent or null.
 *
 * <p>All fields derived from one root share its list of errors, which have the messages of
 * upstream's <a href="https://pkg.go.dev/k8s.io/apimachinery/pkg/util/validation/field">field
 * errors</a>. A path is built only when an error needs it. Not thread-safe.
 */
public final class Field {
    /** The path that upstream prints for an error without a field. */
    public static final String NO_FIELD = "<nil>";

    private static final int PROPERTY = -1;
    private static final int KEY = -2;

    private final JsonNode value;
    private final List<Cause> causes;
    private final @Nullable Field parent;

    /** The property or key below the parent, or the whole path if there is no parent. */
    private final String name;

    /** The index in the parent, {@link #PROPERTY} or {@link #KEY}. */
    private final int index;

    private Field(
            JsonNode value, List<Cause> causes, @Nullable Field parent, String name, int index) {
        this.value = value;
        this.causes = causes;
        this.parent = parent;
        this.name = name;
        this.index = index;
    }

    /** Returns the whole object, with no errors so far. */
    public static Field of(JsonNode object) {
        return of(object, "");
    }

    /** Returns a value that stands at {@code path}, with no errors so far. */
    public static Field of(JsonNode value, String path) {
        return new Field(value, new ArrayList<>(), null, path, PROPERTY);
    }

    /** Returns a field without a value, for errors that are not about a JSON tree. */
    public static Field at(String path) {
        return of(MissingNode.getInstance(), path);
    }

    public Field get(String property) {
        return new Field(value.path(property), causes, this, property, PROPERTY);
    }

    public Field get(String... names) {
        Field field = this;
        for (String each : names) {
            field = field.get(each);
        }
        return field;
    }

    /** Returns the entry of a map. */
    public Field key(String key) {
        return new Field(value.path(key), causes, this, key, KEY);
    }

    public Field item(int index) {
        return new Field(value.path(index), causes, this, "", index);
    }

    public List<Field> items() {
        if (value.isEmpty()) {
            return List.of();
        }
        var items = new ArrayList<Field>(value.size());
        for (int i = 0; i < value.size(); i++) {
            items.add(item(i));
        }
        return items;
    }

    public Collection<String> keys() {
        return value.propertyNames();
    }

    /**
     * Returns this value under the path that upstream reports it at, which is not always its own.
     */
    public Field reportedAt(String other) {
        return new Field(value, causes, null, other, PROPERTY);
    }

    /** Returns this value under the path of another field. */
    public Field reportedAt(Field other) {
        return new Field(value, causes, other.parent, other.name, other.index);
    }

    /** Returns another value under this path. */
    public Field with(JsonNode other) {
        return new Field(other, causes, parent, name, index);
    }

    /** Returns this field, or {@code fallback} under its path if it is unset. */
    public Field or(long fallback) {
        return isSet() ? this : with(Json.number(fallback));
    }

    public Field or(String fallback) {
        return isSet() ? this : with(StringNode.valueOf(fallback));
    }

    /** Returns this field with an empty list of errors of its own. */
    public Field detached() {
        return new Field(value, new ArrayList<>(), parent, name, index);
    }

    public JsonNode value() {
        return value;
    }

    /**
     * Returns the value, which must be an object.
     *
     * @throws ClassCastException if it is not
     */
    public ObjectNode object() {
        return (ObjectNode) value;
    }

    /** Returns the path, such as {@code spec.containers[0].name}; empty for the object itself. */
    public String path() {
        if (parent == null) {
            return name;
        }
        String before = parent.path();
        return switch (index) {
            case PROPERTY -> before.isEmpty() ? name : before + "." + name;
            case KEY -> before + "[" + name + "]";
            default -> before + "[" + index + "]";
        };
    }

    public boolean isSet() {
        return !value.isMissingNode() && (!value.isNull() || value instanceof ZeroTime);
    }

    public boolean isObject() {
        return value.isObject();
    }

    /** Returns whether this is unset, or an empty string, list or map. */
    public boolean isEmpty() {
        return value.isContainer()
                ? value.isEmpty()
                : text().isEmpty() && !(value instanceof ZeroTime);
    }

    /** Returns whether a property of this object is set. */
    public boolean has(String property) {
        return value.hasNonNull(property);
    }

    /** Returns the number of items or entries. */
    public int size() {
        return value.size();
    }

    public String text() {
        return value.asString("");
    }

    /** Returns the items of a list of strings. */
    public List<String> texts() {
        return Json.strings(value);
    }

    public boolean is(String text) {
        return text().equals(text);
    }

    public long number() {
        return value.asLong(0);
    }

    public boolean flag() {
        return value.asBoolean(false);
    }

    public Quantity quantity() {
        return isSet() ? Quantity.parse(text()) : Quantity.ZERO;
    }

    /** Returns whether the value differs from the old object's. */
    public boolean differsFrom(Field old) {
        return !SemanticEquality.isEqual(value, old.value);
    }

    /** Returns the errors of the whole object. */
    public List<Cause> causes() {
        return List.copyOf(causes);
    }

    /** Returns whether the whole object has any error so far. */
    public boolean hasErrors() {
        return !causes.isEmpty();
    }

    public int errorCount() {
        return causes.size();
    }

    /** Keeps the first {@code count} errors, and removes and returns the rest. */
    public List<Cause> removeErrorsAfter(int count) {
        List<Cause> tail = causes.subList(count, causes.size());
        List<Cause> removed = List.copyOf(tail);
        tail.clear();
        return removed;
    }

    public void addAll(Collection<Cause> more) {
        causes.addAll(more);
    }

    private void add(String reason, String message, String detail) {
        causes.add(new Cause(reason, detail.isEmpty() ? message : message + ": " + detail, path()));
    }

    public void invalid(String detail) {
        invalidValue(value.isString() ? GoStrings.quote(text()) : isSet() ? value : "null", detail);
    }

    /** Reports an error that shows another string than this field's value. */
    public void invalid(String shown, String detail) {
        invalidValue(GoStrings.quote(shown), detail);
    }

    /** Reports an error that shows a value unquoted, such as a number or a JSON object. */
    public void invalidValue(Object shown, String detail) {
        add("FieldValueInvalid", "Invalid value: " + shown, detail);
    }

    public void invalidWithoutValue(String detail) {
        add("FieldValueInvalid", "Invalid value", detail);
    }

    public void invalidIf(boolean isWrong, String detail) {
        if (isWrong) {
            invalid(detail);
        }
    }

    public void wrongType(String found, String detail) {
        add("FieldValueTypeInvalid", "Invalid value: " + GoStrings.quote(found), detail);
    }

    public void required(String detail) {
        add("FieldValueRequired", "Required value", detail);
    }

    public void requiredIf(boolean isMissing, String detail) {
        if (isMissing) {
            required(detail);
        }
    }

    /** Reports an error if the field {@link #isEmpty}. */
    public void require() {
        require("");
    }

    public void require(String detail) {
        requiredIf(isEmpty(), detail);
    }

    public void forbidden(String detail) {
        add("FieldValueForbidden", "Forbidden", detail);
    }

    public void forbiddenIf(boolean isForbidden, String detail) {
        if (isForbidden) {
            forbidden(detail);
        }
    }

    /** Reports an error unless the field is unset. */
    public void forbidIfSet(String detail) {
        forbiddenIf(isSet(), detail);
    }

    public void duplicate() {
        duplicate(value, "");
    }

    /** Reports a duplicate, and shows {@code shown} unquoted. */
    public void duplicate(Object shown, String detail) {
        add("FieldValueDuplicate", "Duplicate value: " + shown, detail);
    }

    public void notFound(String detail) {
        add("FieldValueNotFound", "Not found: " + GoStrings.quote(text()), detail);
    }

    /** Reports an unsupported value; shows it unquoted, and the supported values in their order. */
    public void notSupported(Object shown, Collection<String> supported) {
        String known = supported.stream().map(GoStrings::quote).collect(Collectors.joining(", "));
        add("FieldValueNotSupported", "Unsupported value: " + shown, "supported values: " + known);
    }

    public void tooLong(long maxBytes) {
        add(
                "FieldValueTooLong",
                "Too long",
                "may not be more than " + maxBytes + (maxBytes == 1 ? " byte" : " bytes"));
    }

    public void tooMany(long count, long max) {
        add(
                "FieldValueTooMany",
                "Too many: " + count,
                "must have at most " + max + (max == 1 ? " item" : " items"));
    }

    /**
     * @param format returns the error messages of a string, like the methods of {@link
     *     NameValidation}
     */
    public void check(Function<String, List<String>> format) {
        check(text(), format);
    }

    /** Checks a string that is reported at this field, such as the key of a map. */
    public void check(String text, Function<String, List<String>> format) {
        for (String message : format.apply(text)) {
            invalid(text, message);
        }
    }

    public void checkRequired(Function<String, List<String>> format) {
        checkRequired(format, "");
    }

    /**
     * @param missing the detail of the error if the string is empty
     */
    public void checkRequired(Function<String, List<String>> format, String missing) {
        if (text().isEmpty()) {
            required(missing);
        } else {
            check(format);
        }
    }

    public void checkIfSet(Function<String, List<String>> format) {
        if (isSet()) {
            check(format);
        }
    }

    public void checkIfNotEmpty(Function<String, List<String>> format) {
        if (!isEmpty()) {
            check(format);
        }
    }

    /** Requires a port number or, if the value is a string, a port name. */
    public void checkPort() {
        if (value.isString()) {
            check(NameValidation::portName);
        } else {
            NameValidation.portNumber(number()).forEach(or(0)::invalid);
        }
    }

    /** Requires one of the values, also of a field that is unset. */
    public void requireOneOf(String... supported) {
        requireOneOf(List.of(supported));
    }

    public void requireOneOf(Collection<String> supported) {
        if (!supported.contains(text())) {
            notSupported(GoStrings.quote(text()), SupportedValues.ordered(path(), supported));
        }
    }

    public void checkOneOf(String... supported) {
        if (isSet()) {
            requireOneOf(supported);
        }
    }

    public void requireNonNegative() {
        if (number() < 0) {
            invalidValue(number(), "must be greater than or equal to 0");
        }
    }

    public void requirePositive() {
        if (number() <= 0) {
            invalidValue(number(), "must be greater than zero");
        }
    }

    public void requireBetween(long min, long max) {
        if (isOutside(min, max)) {
            invalidValue(number(), "must be between %d and %d, inclusive".formatted(min, max));
        }
    }

    public void requireBetween(long min, long max, String detail) {
        if (isOutside(min, max)) {
            invalidValue(number(), detail);
        }
    }

    private boolean isOutside(long min, long max) {
        return number() < min || number() > max;
    }

    public void limitItems(int max) {
        if (size() > max) {
            tooMany(size(), max);
        }
    }

    public void limitLength(int maxBytes) {
        if (text().getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            tooLong(maxBytes);
        }
    }

    public void requireUnchanged(Field old) {
        invalidIf(differsFrom(old), "field is immutable");
    }

    /** Reports each item of this list whose key equals that of an earlier one. */
    public void requireUnique(UnaryOperator<Field> key) {
        var seen = new HashSet<JsonNode>();
        items().stream().map(key).filter(each -> !seen.add(each.value)).forEach(Field::duplicate);
    }

    /** Adds this string to {@code seen}, and reports a duplicate if it was there. */
    public void requireNew(Set<String> seen) {
        requireNew(text(), seen);
    }

    /** Like {@link #requireNew(Set)}, for a key that is reported at this field. */
    public void requireNew(String key, Set<String> seen) {
        if (!seen.add(key)) {
            duplicate(GoStrings.quote(key), "");
        }
    }

    /** Requires a name of the given format and, if it is valid, that it is new. */
    public void requireNewName(Function<String, List<String>> format, Set<String> seen) {
        int before = errorCount();
        checkRequired(format);
        if (errorCount() == before) {
            requireNew(seen);
        }
    }

    /** Returns a warning about this field. */
    public String warning(String message) {
        return path() + ": " + message;
    }

    /** Requires embedded JSON to be an object. */
    public void requireObjectIfSet() {
        with(StringNode.valueOf("<value omitted>"))
                .invalidIf(isSet() && !value.isObject(), "must be a valid JSON object");
    }
}
