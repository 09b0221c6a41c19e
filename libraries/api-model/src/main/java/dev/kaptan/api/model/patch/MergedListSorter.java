package dev.kaptan.api.model.patch;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Orders a list after a strategic merge. Elements in the patch follow the patch's order. The other
 * elements keep their order and stay before the patched elements that they preceded.
 *
 * @param key extracts the key that identifies an element
 */
record MergedListSorter(Function<JsonNode, JsonNode> key) {

    /**
     * Returns the merged elements in their final order.
     *
     * @param named the keys in the order that the patch requests
     * @param before the keys in their order before the patch
     */
    List<JsonNode> sort(List<JsonNode> merged, List<JsonNode> named, List<JsonNode> before) {
        Map<JsonNode, Integer> desired = positions(named);
        Map<JsonNode, Integer> old = positions(before);
        var fromPatch = new ArrayList<JsonNode>();
        var fromServer = new ArrayList<JsonNode>();
        for (JsonNode element : merged) {
            (desired.containsKey(key.apply(element)) ? fromPatch : fromServer).add(element);
        }
        fromPatch.sort(Comparator.comparingInt(element -> position(desired, element)));
        fromServer.sort(Comparator.comparingInt(element -> position(old, element)));
        return interleaved(fromServer, fromPatch, old);
    }

    private List<JsonNode> interleaved(
            List<JsonNode> fromServer, List<JsonNode> fromPatch, Map<JsonNode, Integer> old) {
        var sorted = new ArrayList<JsonNode>();
        int next = 0;
        for (JsonNode element : fromPatch) {
            int place = position(old, element);
            while (next < fromServer.size() && position(old, fromServer.get(next)) < place) {
                sorted.add(fromServer.get(next++));
            }
            sorted.add(element);
        }
        sorted.addAll(fromServer.subList(next, fromServer.size()));
        return sorted;
    }

    /** Returns the first index of each key. */
    static Map<JsonNode, Integer> positions(List<JsonNode> keys) {
        var positions = new HashMap<JsonNode, Integer>();
        for (int i = 0; i < keys.size(); i++) {
            positions.putIfAbsent(keys.get(i), i);
        }
        return positions;
    }

    private int position(Map<JsonNode, Integer> positions, JsonNode element) {
        return positions.getOrDefault(key.apply(element), -1);
    }
}
