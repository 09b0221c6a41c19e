package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A value of an object under validation, with its path. Like Go, the accessors return the zero
 * value of a field that is absent or null.
 *
 * @param path such as {@code spec.containers[0].name}; empty for the object itself
 * @param errors receives the errors that the checks find
 */
public record Field(JsonNode value, String path, FieldErrors errors) {
    /** Returns the whole object, with no errors so far. */
    public static Field of(JsonNode object) {
        return new Field(object, "", new FieldErrors());
    }

    /** Returns the errors of the whole object. */
    public List<Cause> causes() {
        return errors.causes();
    }

    public Field get(String... names) {
        var joined = String.join(".", names);
        return new Field(
                Json.at(value, names), path.isEmpty() ? joined : path + "." + joined, errors);
    }

    /** Returns the entry of a map. */
    public Field key(String key) {
        return new Field(value.path(key), path + "[" + key + "]", errors);
    }

    public Field item(int index) {
        return new Field(value.path(index), path + "[" + index + "]", errors);
    }

    public List<Field> items() {
        return value.isEmpty()
                ? List.of()
                : IntStream.range(0, value.size()).mapToObj(this::item).toList();
    }

    public Collection<String> keys() {
        return value.propertyNames();
    }

    /**
     * Returns this value under the path that upstream reports it at, which is not always its own.
     */
    public Field reportedAt(String other) {
        return new Field(value, other, errors);
    }

    public boolean isSet() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Returns whether this is unset, or an empty string, list or map. */
    public boolean isEmpty() {
        return value.isContainer() ? value.isEmpty() : text().isEmpty();
    }

    public String text() {
        return value.asString("");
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

    public void invalid(String detail) {
        if (value.isString()) {
            errors.invalid(path, text(), detail);
        } else {
            errors.invalidValue(path, isSet() ? value : "null", detail);
        }
    }

    public void required(String detail) {
        errors.required(path, detail);
    }

    public void forbidden(String detail) {
        errors.forbidden(path, detail);
    }

    public void duplicate() {
        errors.duplicateValue(path, value);
    }

    public void invalidIf(boolean isWrong, String detail) {
        if (isWrong) {
            invalid(detail);
        }
    }

    /** Reports an error unless the field is unset. */
    public void forbidIfSet(String detail) {
        if (isSet()) {
            forbidden(detail);
        }
    }

    /** Reports an error if the field {@link #isEmpty}. */
    public void require() {
        if (isEmpty()) {
            required("");
        }
    }

    /**
     * @param format returns the error messages of a string, like the methods of {@link
     *     NameValidation}
     */
    public void check(Function<String, List<String>> format) {
        errors.invalid(path, text(), format.apply(text()));
    }

    public void checkRequired(Function<String, List<String>> format) {
        errors.requireValidName(path, text(), format);
    }

    public void checkIfSet(Function<String, List<String>> format) {
        if (isSet()) {
            check(format);
        }
    }

    /** Requires one of the values, also of a field that is unset. */
    public void requireOneOf(String... supported) {
        if (!List.of(supported).contains(text())) {
            errors.notSupported(path, text(), List.of(supported));
        }
    }

    public void checkOneOf(String... supported) {
        if (isSet()) {
            requireOneOf(supported);
        }
    }

    public void requireNonNegative() {
        errors.requireNonNegative(path, number());
    }

    public void requirePositive() {
        if (number() <= 0) {
            errors.invalid(path, number(), "must be greater than zero");
        }
    }

    public void requireBetween(long min, long max) {
        if (number() < min || number() > max) {
            errors.invalid(
                    path, number(), "must be between %d and %d, inclusive".formatted(min, max));
        }
    }

    public void limitItems(int max) {
        if (value.size() > max) {
            errors.tooMany(path, value.size(), max);
        }
    }

    public void limitLength(int maxBytes) {
        if (text().getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            errors.tooLong(path, maxBytes);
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

    /** Returns a warning about this field. */
    public String warning(String message) {
        return path + ": " + message;
    }

    /** Requires embedded JSON to be an object. */
    public void requireObjectIfSet() {
        invalidIf(isSet() && !value.isObject(), "must be a valid JSON object");
    }
}
