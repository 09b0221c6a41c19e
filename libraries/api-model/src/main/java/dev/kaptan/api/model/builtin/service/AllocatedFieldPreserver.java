package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.List;
import java.util.Set;

/** Preserves a Service's allocated IPs and node ports when an update omits them. */
final class AllocatedFieldPreserver {

    private AllocatedFieldPreserver() {}

    /** Copies the allocated IPs and node ports from {@code old} if {@code spec} omits them. */
    static void carryOver(ObjectNode spec, ObjectNode old) {
        if (hasClusterIp(spec) && hasClusterIp(old)) {
            List.of("clusterIP", "clusterIPs").forEach(field -> inherit(spec, old, field));
        }
        followClusterIp(spec, old);
        if (hasNodePorts(spec) && hasNodePorts(old)) {
            inheritNodePorts(spec, old);
            inherit(spec, old, "healthCheckNodePort");
        }
    }

    /** Keeps {@code clusterIPs} in step for a client that knows only {@code clusterIP}. */
    private static void followClusterIp(ObjectNode spec, ObjectNode old) {
        if (spec.path("clusterIP").equals(old.path("clusterIP"))) {
            inherit(spec, old, "clusterIPs");
        } else if (spec.path("clusterIPs").equals(old.path("clusterIPs"))) {
            spec.remove("clusterIPs");
            if (spec.has("clusterIP")) {
                spec.putArray("clusterIPs").add(spec.get("clusterIP"));
            }
        }
    }

    private static boolean hasClusterIp(ObjectNode spec) {
        return !spec.path("type").asString("").equals("ExternalName");
    }

    private static boolean hasNodePorts(ObjectNode spec) {
        return List.of("NodePort", "LoadBalancer").contains(spec.path("type").asString(""));
    }

    private static void inherit(ObjectNode spec, ObjectNode old, String field) {
        if (!spec.has(field) && old.has(field)) {
            spec.set(field, old.get(field));
        }
    }

    /**
     * Ports correspond by name. A node port that the update moves to another port is not copied.
     */
    private static void inheritNodePorts(ObjectNode spec, ObjectNode old) {
        Set<Integer> requested = TypeDependentFieldPruner.nodePorts(spec);
        var byName = new HashMap<String, Integer>();
        Json.objectsAt(old, "ports")
                .forEach(port ->
                        byName.put(Json.text(port, "name"), port.path("nodePort").asInt(0)));
        for (ObjectNode port : Json.objectsAt(spec, "ports")) {
            int before = byName.getOrDefault(Json.text(port, "name"), 0);
            if (port.path("nodePort").asInt(0) == 0 && before != 0 && !requested.contains(before)) {
                port.put("nodePort", before);
            }
        }
    }
}
