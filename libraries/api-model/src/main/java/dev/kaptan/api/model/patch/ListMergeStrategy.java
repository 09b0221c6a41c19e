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

/** How a list takes a strategic merge patch: as a whole, as a set, or element by element. */
sealed interface ListMergeStrategy {

    /**
     * @param order keys or values in the order wanted, missing where the patch has none
     * @param deletions primitives to remove, missing where the patch has none
     */
    record ListDirectives(JsonNode order, JsonNode deletions) {

        /**
         * @throws ApiException BadRequest where the patch's elements are not in the order that it
         *     asks for itself
         */
        void checkOrder(ArrayNode changes, List<JsonNode> found, List<JsonNode> wanted) {
            int next = 0;
            for (int i = 0; i < wanted.size() && next < found.size(); i++) {
                next += found.get(next).equals(wanted.get(i)) ? 1 : 0;
            }
            if (!wanted.isEmpty() && next < found.size()) {
                throw ApiException.badRequest(
                        "The order in patch list:\n%s\n doesn't match $setElementOrder list:\n%s\n"
                                .formatted(GoValueFormatter.of(changes), GoValueFormatter.of(order)));
            }
        }
    }

    /** The merged list; the inputs stay as they are. */
    ArrayNode apply(JsonNode before, ArrayNode changes, ListDirectives directives, String name);

    static ListMergeStrategy of(@Nullable Schema schema) {
        if (schema == null || !schema.patchStrategies().contains("merge")) {
            return new ReplaceList();
        }
        return schema.patchMergeKey().isEmpty()
                ? new MergeAsSet()
                : new MergeByKey(schema.patchMergeKey(), schema.items());
    }

    /** The list that a key such as {@code $setElementOrder/containers} is about, or null. */
    static @Nullable String listOf(String key) {
        for (String prefix :
                List.of(StrategicMergePatch.ORDER, StrategicMergePatch.DELETE_PRIMITIVES)) {
            if (key.startsWith(prefix)) {
                return key.substring(prefix.length());
            }
        }
        return null;
    }

    /** The patch takes the list's place. */
    record ReplaceList() implements ListMergeStrategy {
        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            return changes.deepCopy();
        }
    }

    /** A set of primitives: new ones are added, named ones removed. */
    record MergeAsSet() implements ListMergeStrategy {
        private static final MergedListOrder ORDER = new MergedListOrder(element -> element);

        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            List<JsonNode> wanted = directives.order().valueStream().toList();
            List<JsonNode> added = changes.valueStream().toList();
            directives.checkOrder(changes, added, wanted);
            List<JsonNode> old = before.valueStream().toList();
            var merged = new LinkedHashSet<>(old);
            merged.removeAll(directives.deletions().valueStream().toList());
            merged.addAll(added);
            List<JsonNode> sorted = ORDER.sort(List.copyOf(merged), added, old);
            return array(wanted.isEmpty() ? sorted : ORDER.sort(sorted, wanted, old));
        }
    }

    /** Objects told apart by a field. */
    record MergeByKey(String key, @Nullable Schema schema) implements ListMergeStrategy {

        @Override
        public ArrayNode apply(
                JsonNode before, ArrayNode changes, ListDirectives directives, String name) {
            var plain = changes.valueStream().filter(each -> directive(each).isEmpty()).toList();
            List<JsonNode> wanted = keys(directives.order().valueStream().toList());
            directives.checkOrder(changes, keys(plain), wanted);
            var merged = new ArrayList<JsonNode>();
            before.forEach(element -> merged.add(element.deepCopy()));
            boolean replaced = false;
            for (JsonNode change : changes) {
                replaced |= obey(merged, change);
            }
            if (replaced) {
                merged.clear();
            }
            merge(merged, plain);
            var order = new MergedListOrder(element -> element.path(key));
            List<JsonNode> old = keys(before.valueStream().toList());
            List<JsonNode> sorted =
                    replaced ? merged : order.sort(List.copyOf(merged), keys(plain), old);
            return array(wanted.isEmpty() ? sorted : order.sort(sorted, wanted, old));
        }

        private List<JsonNode> keys(List<JsonNode> elements) {
            return elements.stream().map(element -> element.path(key)).toList();
        }

        private static String directive(JsonNode change) {
            return change.path(StrategicMergePatch.DIRECTIVE).asString("");
        }

        /** Deletes what a directive names; answers whether one replaces the whole list. */
        private boolean obey(List<JsonNode> merged, JsonNode change) {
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
                throw ApiException.badRequest(
                        "map: %s does not contain declared merge key: %s"
                                .formatted(GoValueFormatter.of(change), key));
            }
            return change.path(key);
        }

        /** Merges each change into the first element that has its key, or adds it. */
        private void merge(List<JsonNode> merged, List<JsonNode> changes) {
            Map<JsonNode, Integer> places = MergedListOrder.positions(keys(merged));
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
