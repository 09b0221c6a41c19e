package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.model.NodeDescription;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * Accumulates a weight per topology domain. A domain is all Nodes with the same value of a label.
 */
final class TopologyDomainWeights {

    private final Map<String, Map<String, Integer>> weights = new HashMap<>();

    /** Adds the weight to the Node's domain for this key, if the Node has the label. */
    void add(String topologyKey, NodeDescription node, int weight) {
        @Nullable String value = node.labels().get(topologyKey);
        if (value != null) {
            weights.computeIfAbsent(topologyKey, unseen -> new HashMap<>())
                    .merge(value, weight, Integer::sum);
        }
    }

    boolean isEmpty() {
        return weights.isEmpty();
    }

    /** Returns the weight of the Node's domain for one key. */
    int of(String topologyKey, NodeDescription node) {
        @Nullable Map<String, Integer> places = weights.get(topologyKey);
        @Nullable String value = node.labels().get(topologyKey);
        return places == null || value == null ? 0 : places.getOrDefault(value, 0);
    }

    /** Returns the total weight of all the Node's domains. */
    int of(NodeDescription node) {
        int sum = 0;
        for (String topologyKey : weights.keySet()) {
            sum += of(topologyKey, node);
        }
        return sum;
    }
}
