package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/**
 * A kubelet's usage counters at one point in time.
 *
 * @param pods the counters by Pod UID and container name
 */
record NodeSample(Instant at, UsageCounters node, Map<String, Map<String, UsageCounters>> pods) {

    NodeSample {
        pods = Map.copyOf(pods);
    }

    /** Parses a kubelet's {@code /stats/summary} that was read at {@code now}. */
    static NodeSample of(byte[] summary, Instant now) {
        ObjectNode root = Json.parseObject(summary);
        Map<String, Map<String, UsageCounters>> pods = new HashMap<>();
        for (ObjectNode pod : Json.objectsAt(root, "pods")) {
            var containers = new HashMap<String, UsageCounters>();
            for (ObjectNode container : Json.objectsAt(pod, "containers")) {
                containers.put(Json.text(container, "name"), UsageCounters.of(container, now));
            }
            pods.put(Json.text(pod, "podRef", "uid"), containers);
        }
        return new NodeSample(now, UsageCounters.of(Json.ensureObject(root, "node"), now), pods);
    }
}
