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
 * Merges an applied list into a live list by key. Items in both lists follow the applied order;
 * live-only items stay between their previous neighbors.
 */
final class KeyedListMerger {

    private final Schema schema;
    private final @Nullable JsonNode live;
    private final List<PathElement> liveKeys = new ArrayList<>();
    private final List<PathElement> configKeys = new ArrayList<>();
    private final Map<PathElement, JsonNode> liveItems = new HashMap<>();
    private final Map<PathElement, JsonNode> configItems = new HashMap<>();

    /** The keys that both lists have and that are not merged yet, in the applied order. */
    private final Deque<PathElement> shared = new ArrayDeque<>();

    private final Set<PathElement> done = new HashSet<>();
    private final ArrayNode merged = Json.array();
    private int liveIndex;
    private int configIndex;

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

    /** Indexes the live items by key. Omits duplicates, so that the applied item replaces them. */
    private void indexLive() {
        if (live == null) {
            return;
        }
        for (JsonNode item : live) {
            PathElement element = PathElement.ofItem(schema, item);
            if (liveKeys.contains(element)) {
                liveItems.remove(element);
            } else {
                liveItems.put(element, item);
            }
            liveKeys.add(element);
        }
    }

    private void indexConfig(JsonNode item) {
        PathElement element = PathElement.ofItem(schema, item);
        if (configItems.put(element, item) != null) {
            throw new IllegalArgumentException(
                    "duplicate entries for key " + element.displayName());
        }
        configKeys.add(element);
        if (liveKeys.contains(element)) {
            shared.add(element);
        }
    }

    @Nullable JsonNode merged() {
        while (liveIndex < liveKeys.size() || configIndex < configKeys.size()) {
            step(
                    liveIndex < liveKeys.size() ? liveKeys.get(liveIndex) : null,
                    configIndex < configKeys.size() ? configKeys.get(configIndex) : null);
        }
        return merged.isEmpty() ? null : merged;
    }

    private void step(@Nullable PathElement own, @Nullable PathElement desired) {
        if (own != null && own.equals(desired)) {
            liveIndex++;
        } else if (own != null && !configItems.containsKey(own)) {
            merged.add(live == null ? null : live.get(liveIndex));
            liveIndex++;
            return;
        } else if (own != null && desired != null && isOutOfOrder(own)) {
            liveIndex++;
            return;
        } else if (own != null && done.contains(own)) {
            liveIndex++;
        }
        if (desired != null) {
            appendMerged(desired);
            configIndex++;
        }
    }

    /** Returns whether another key that both lists have must be merged before this one. */
    private boolean isOutOfOrder(PathElement own) {
        return !shared.isEmpty() && !own.equals(shared.peek());
    }

    private void appendMerged(PathElement element) {
        done.add(element);
        shared.remove(element);
        JsonNode item =
                StructuredMerge.mergeValue(
                        liveItems.get(element), configItems.get(element), schema.items());
        if (item != null) {
            merged.add(item);
        }
    }
}
