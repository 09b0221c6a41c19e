package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Preserves a Service's allocated IPs and node ports when an update omits them. */
final class AllocatedFieldPreserver {

    private AllocatedFieldPreserver() {}

    /** Copies the allocated IPs and node ports from {@code old} if {@code spec} omits them. */
    static void carryOver(ObjectNode spec, ObjectNode old) {
        if (hasClusterIp(spec) && hasClusterIp(old)) {
            List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy")
                    .forEach(field -> inherit(spec, old, field));
        }
        if (hasNodePorts(spec) && hasNodePorts(old)) {
            inheritNodePorts(spec, old);
            inherit(spec, old, "healthCheckNodePort");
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

    private static void inheritNodePorts(ObjectNode spec, ObjectNode old) {
        for (ObjectNode port : Json.objectsAt(spec, "ports")) {
            if (port.path("nodePort").asInt(0) == 0) {
                Json.objectsAt(old, "ports").stream()
                        .filter(before -> isSamePort(port, before))
                        .filter(before -> before.path("nodePort").asInt(0) > 0)
                        .findFirst()
                        .ifPresent(before -> port.set("nodePort", before.get("nodePort")));
            }
        }
    }

    private static boolean isSamePort(ObjectNode port, ObjectNode before) {
        return port.path("port").equals(before.path("port"))
                && port.path("protocol").equals(before.path("protocol"));
    }
}
