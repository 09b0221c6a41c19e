package dev.kaptan.api.engine.admission;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Produces a human-readable diff of two objects with one line per field, such as {@code
 * spec.priority: 0}.
 */
final class FieldDiff {

    private static final int MAX_LINES = 20;
    private static final int MAX_VALUE_LENGTH = 200;

    private final List<String> lines = new ArrayList<>();
    private int omitted;

    private FieldDiff() {}

    static List<String> between(ObjectNode before, ObjectNode after) {
        var changed = new FieldDiff();
        changed.compareObjects("", before, after);
        if (changed.omitted > 0) {
            changed.lines.add("and " + changed.omitted + " more");
        }
        return changed.lines;
    }

    private void compare(String path, JsonNode before, JsonNode after) {
        if (before.equals(after)) {
            return;
        }
        if (before instanceof ObjectNode old && after instanceof ObjectNode now) {
            compareObjects(path, old, now);
        } else if (before instanceof ArrayNode old
                && after instanceof ArrayNode now
                && isUpdatedInPlaceOrAppended(old, now)) {
            compareItems(path, old, now);
        } else {
            add(path, after);
        }
    }

    private void compareObjects(String path, ObjectNode before, ObjectNode after) {
        Set<String> names = new LinkedHashSet<>(after.propertyNames());
        names.addAll(before.propertyNames());
        for (String name : names) {
            compare(path.isEmpty() ? name : path + "." + name, before.path(name), after.path(name));
        }
    }

    /** Returns whether items were only changed in place or appended. */
    private static boolean isUpdatedInPlaceOrAppended(ArrayNode before, ArrayNode after) {
        if (before.size() == after.size()) {
            return true;
        }
        for (int i = 0; i < before.size(); i++) {
            if (!before.path(i).equals(after.path(i))) {
                return false;
            }
        }
        return true;
    }

    private void compareItems(String path, ArrayNode before, ArrayNode after) {
        for (int i = 0; i < after.size(); i++) {
            compare(path + "[" + i + "]", before.path(i), after.path(i));
        }
    }

    private void add(String path, JsonNode value) {
        if (lines.size() == MAX_LINES) {
            omitted++;
            return;
        }
        String text = value.isMissingNode() ? "removed" : value.toString();
        lines.add(
                path
                        + ": "
                        + (text.length() > MAX_VALUE_LENGTH
                                ? text.substring(0, MAX_VALUE_LENGTH) + "…"
                                : text));
    }
}
