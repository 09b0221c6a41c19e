package dev.kaptan.api.model.apply;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.schema.Schema;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Merges two lists whose items have keys. Items that both have come in the order of the
 * configuration; items of the object alone stay between those that they stood between.
 */
final class KeyedListMerger {

    private final Schema schema;
    private final @Nullable JsonNode live;
    private final List<PathElement> ours = new ArrayList<>();
    private final List<PathElement> theirs = new ArrayList<>();
    private final Map<PathElement, JsonNode> liveItems = new HashMap<>();
    private final Map<PathElement, JsonNode> configItems = new HashMap<>();

    /** Items of both lists that are still to come, in the configuration's order. */
    private final Deque<PathElement> shared = new ArrayDeque<>();

    private final Set<PathElement> done = new HashSet<>();
    private final ArrayNode merged = Json.array();
    private int mine;
    private int next;

    KeyedListMerger(Schema schema, @Nullable JsonNode live, @Nullable JsonNode config) {
        this.schema = schema;
        this.live = live;
        indexLive();
        if (config != null) {
            for (JsonNode item : config) {
                indexConfig(item);
            }
        }
    }

    /** Of two live items with the same key neither is merged: the configuration replaces them. */
    private void indexLive() {
        if (live == null) {
            return;
        }
        for (JsonNode item : live) {
            PathElement element = PathElement.ofItem(schema, item);
            if (ours.contains(element)) {
                liveItems.remove(element);
            } else {
                liveItems.put(element, item);
            }
            ours.add(element);
        }
    }

    private void indexConfig(JsonNode item) {
        PathElement element = PathElement.ofItem(schema, item);
        if (configItems.put(element, item) != null) {
            throw new IllegalArgumentException("duplicate entries for key " + element.shown());
        }
        theirs.add(element);
        if (ours.contains(element)) {
            shared.add(element);
        }
    }

    @Nullable JsonNode merged() {
        while (mine < ours.size() || next < theirs.size()) {
            step(
                    mine < ours.size() ? ours.get(mine) : null,
                    next < theirs.size() ? theirs.get(next) : null);
        }
        return merged.isEmpty() ? null : merged;
    }

    private void step(@Nullable PathElement own, @Nullable PathElement wanted) {
        if (own != null && own.equals(wanted)) {
            mine++;
        } else if (own != null && !configItems.containsKey(own)) {
            merged.add(live == null ? null : live.get(mine));
            mine++;
            return;
        } else if (own != null && wanted != null && comesElsewhere(own)) {
            mine++;
            return;
        } else if (own != null && done.contains(own)) {
            mine++;
        }
        if (wanted != null) {
            take(wanted);
            next++;
        }
    }

    /** Whether another shared item has to come before. */
    private boolean comesElsewhere(PathElement own) {
        return !shared.isEmpty() && !own.equals(shared.peek());
    }

    private void take(PathElement element) {
        done.add(element);
        shared.remove(element);
        JsonNode item =
                StructuredMerge.value(liveItems.get(element), configItems.get(element), schema.items());
        if (item != null) {
            merged.add(item);
        }
    }
}
