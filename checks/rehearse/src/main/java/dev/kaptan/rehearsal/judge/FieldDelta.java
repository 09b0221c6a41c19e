package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.observation.timeline.ObjectFields;
import dev.kaptan.observation.timeline.TextDiff;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * A field with two values, which are JSON, or null where it is absent.
 *
 * @param confidential whether the values must not be shown
 */
record FieldDelta(
        String path, @Nullable String before, @Nullable String after, boolean confidential) {

    private static final int MAX_SHOWN = 5;

    static List<FieldDelta> between(ObjectNode one, ObjectNode other) {
        var old = ObjectFields.of(one);
        var next = ObjectFields.of(other);
        boolean secret = Json.text(one, "kind").equals("Secret");
        return ObjectFields.differing(old, next).stream()
                .map(path ->
                        new FieldDelta(
                                path,
                                old.get(path),
                                next.get(path),
                                secret && !path.matches("type|immutable")))
                .toList();
    }

    /** Returns whether this is a field or lies below it. */
    boolean isUnder(String field) {
        return path.equals(field) || path.startsWith(field + ".") || path.startsWith(field + "[");
    }

    /** Returns a line for each of the first fields, and one that counts the others. */
    static List<String> lines(List<FieldDelta> all, Function<FieldDelta, String> format) {
        // The other fields of a list item have its name in their paths.
        var deltas =
                all.stream()
                        .filter(each ->
                                !each.path.endsWith("].name")
                                        || all.stream()
                                                .noneMatch(other ->
                                                        !other.equals(each)
                                                                && other.isUnder(
                                                                        each.path.replaceFirst(
                                                                                "\\.name$", ""))))
                        .toList();
        var lines = new ArrayList<>(deltas.stream().limit(MAX_SHOWN).map(format).toList());
        if (deltas.size() > MAX_SHOWN) {
            lines.add("(%d more fields)".formatted(deltas.size() - MAX_SHOWN));
        }
        return lines;
    }

    String asChange() {
        return before == null
                ? "%s is added: %s".formatted(path, shown(after))
                : after == null
                        ? path + " is removed"
                        : "%s changes from %s to %s".formatted(path, shown(before), shown(after));
    }

    /** A long value is left out rather than cut, since a part of a secret would not be redacted. */
    String shown(@Nullable String value) {
        if (value == null) {
            return "nothing";
        }
        return confidential
                ? "a value"
                : TextDiff.isShort(value, "")
                        ? value
                        : "a text of %d characters".formatted(value.length());
    }

    /** Returns whether the values differ only in their numbers, as two versions do. */
    boolean isOfVersions() {
        return before != null
                && after != null
                && before.replaceAll("\\d+", "0").equals(after.replaceAll("\\d+", "0"));
    }
}
