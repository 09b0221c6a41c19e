package dev.kaptan.api.model.patch;

import dev.kaptan.api.model.json.GoValueFormatter;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * How a strategic merge patch applies to a list: by replacing it, merging it as a set, or merging
 * its elements by key.
 */
sealed interface ListMergeStrategy {

    /**
     * The patch directives for one list. An absent directive is a {@code MissingNode}.
     *
     * @param order the value of {@code $setElementOrder}
     * @param deletions the value of {@code $deleteFromPrimitiveList}
     */
    record ListDirectives(JsonNode order, JsonNode deletions) {

        /**
         * Checks that the patch lists its elements in the order of {@code $setElementOrder}.
         *
         * @throws ApiException BadRequest if it does not
         */
        void checkOrder(ArrayNode changes, List<JsonNode> found, List<JsonNode> desired) {
            int next = 0;
            for (int i = 0; i < desired.size() && next < found.size(); i++) {
                next += found.get(next).equals(desired.get(i)) ? 1 : 0;
            }
            if (!desired.isEmpty() && next < found.size()) {
                throw ApiException.badRequest(
                        "The order in patch list:\n%s\n doesn't match $setElementOrder list:\n%s\n"
                                .formatted(
                                        GoValueFormatter.of(changes), GoValueFormatter.of(order)));
            }
        }
    }

    /** Returns the merged list without modifying the inputs. */
    ArrayNode apply(JsonNode before, ArrayNode changes, ListDirectives directives, String name);

    static ListMergeStrategy of(@Nullable Schema schema) {
        if (schema == null || !schema.patchStrategies().contains("merge")) {
            return new ReplaceList();
        }
        return schema.patchMergeKey().isEmpty()
                ? new MergeAsSet()
                : new MergeByKey(schema.patchMergeKey(), schema.items());
    }

    /**
     * Returns the name of the list that a directive such as {@code $setElementOrder/containers}
     * targets, or null.
     */
    static @Nullable String targetList(String key) {
        for (String prefix :
                List.of(StrategicMergePatch.ORDER, StrategicMergePatch.DELETE_PRIMITIVES)) {
            if (key.startsWith(prefix)) {
                return key.substring(prefix.length());
            }
        }
        return null;
    }

    /** Replaces the list with the one in the patch. */
    record ReplaceList() implements ListMergeStrategy {
        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            return changes.deepCopy();
        }
    }

    /** Merges a set of primitives: adds new values and removes those listed for deletion. */
    record MergeAsSet() implements ListMergeStrategy {
        private static final MergedListSorter ORDER = new MergedListSorter(element -> element);

        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            List<JsonNode> desired = directives.order().valueStream().toList();
            List<JsonNode> added = changes.valueStream().toList();
            directives.checkOrder(changes, added, desired);
            List<JsonNode> old = before.valueStream().toList();
            var merged = new LinkedHashSet<>(old);
            merged.removeAll(directives.deletions().valueStream().toList());
            merged.addAll(added);
            List<JsonNode> sorted = ORDER.sort(List.copyOf(merged), added, old);
            return array(desired.isEmpty() ? sorted : ORDER.sort(sorted, desired, old));
        }
    }

    /** Merges a list of objects by their merge key, such as {@code name} for containers. */
    record MergeByKey(String key, @Nullable Schema schema) implements ListMergeStrategy {

        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            var plain = changes.valueStream().filter(each -> directive(each).isEmpty()).toList();
            List<JsonNode> desired = keys(directives.order().valueStream().toList());
            directives.checkOrder(changes, keys(plain), desired);
            var merged = new ArrayList<JsonNode>();
            before.forEach(element -> merged.add(element.deepCopy()));
            boolean replaced = false;
            if (before.isArray()) {
                for (JsonNode change : changes) {
                    replaced |= applyDirective(merged, change);
                }
            }
            var order = new MergedListSorter(element -> element.path(key));
            List<JsonNode> old = keys(before.valueStream().toList());
            List<JsonNode> sorted;
            if (replaced || !before.isArray()) {
                // With nothing to merge into, elements that share a key all stay: the two
                // InternalIPs of
                // a Node, or one port number for TCP and UDP.
                sorted = plain.stream().map(StrategicMergePatch::cleaned).toList();
                sorted = replaced ? order.sort(sorted, keys(plain), old) : sorted;
            } else {
                merge(merged, plain);
                sorted = order.sort(merged, keys(plain), old);
            }
            return array(desired.isEmpty() ? sorted : order.sort(sorted, desired, old));
        }

        private List<JsonNode> keys(List<JsonNode> elements) {
            return elements.stream().map(element -> element.path(key)).toList();
        }

        private static String directive(JsonNode change) {
            return change.path(StrategicMergePatch.DIRECTIVE).asString("");
        }

        /**
         * Handles an element's {@code $patch} directive: applies {@code delete}, and returns true
         * for {@code replace}.
         */
        private boolean applyDirective(List<JsonNode> merged, JsonNode change) {
            switch (directive(change)) {
                case "" -> {}
                case "replace" -> {
                    return true;
                }
                case "delete" -> {
                    JsonNode gone = keyOf(change);
                    merged.removeIf(each -> each.path(key).equals(gone));
                }
                case "merge" ->
                        throw ApiException.badRequest(
                                "merging lists cannot yet be specified in the patch");
                default -> throw StrategicMergePatch.unknownDirective(change);
            }
            return false;
        }

        private JsonNode keyOf(JsonNode change) {
            if (!change.has(key)) {
                throw ApiException.unclassified(
                        "map: %s does not contain declared merge key: %s"
                                .formatted(GoValueFormatter.of(change), key));
            }
            return change.path(key);
        }

        /** Merges each change into the first element with the same key, or appends it. */
        private void merge(List<JsonNode> merged, List<JsonNode> changes) {
            Map<JsonNode, Integer> places = MergedListSorter.positions(keys(merged));
            for (JsonNode change : changes) {
                int place = places.getOrDefault(keyOf(change), merged.size());
                if (place == merged.size()) {
                    places.put(keyOf(change), place);
                    merged.add(Json.object());
                }
                var old = (ObjectNode) merged.get(place);
                merged.set(place, StrategicMergePatch.merge(old, (ObjectNode) change, schema));
            }
        }
    }

    private static ArrayNode array(List<JsonNode> elements) {
        ArrayNode array = Json.array();
        elements.forEach(element -> array.add(element.deepCopy()));
        return array;
    }
}
