package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Drops what a service's new type does not have, so that the type alone can be changed. As in
 * upstream's {@code dropTypeDependentFields}, a value that the same update changes stays, and fails
 * validation.
 */
final class ServiceTypeChange {
    private static final String BALANCER = "LoadBalancer";

    private ServiceTypeChange() {}

    /** Changes {@code spec}. */
    static void dropFields(ObjectNode spec, ObjectNode old) {
        if (hasClusterIp(old) && !hasClusterIp(spec)) {
            if (same(spec, old, "clusterIP") && same(spec, old, "clusterIPs")) {
                spec.remove(List.of("clusterIP", "clusterIPs"));
            }
            dropUnchanged(spec, old, "ipFamilies");
            dropUnchanged(spec, old, "ipFamilyPolicy");
        }
        if (hasNodePorts(old)
                && !hasNodePorts(spec)
                && nodePorts(old).containsAll(nodePorts(spec))) {
            Json.objectsAt(spec, "ports").forEach(port -> port.remove("nodePort"));
        }
        if (hasHealthCheckPort(old) && !hasHealthCheckPort(spec)) {
            dropUnchanged(spec, old, "healthCheckNodePort");
        }
        if (type(old).equals(BALANCER) && !type(spec).equals(BALANCER)) {
            dropUnchanged(spec, old, "allocateLoadBalancerNodePorts");
            dropUnchanged(spec, old, "loadBalancerClass");
        }
        if (hasOutsideTraffic(old) && !hasOutsideTraffic(spec)) {
            dropUnchanged(spec, old, "externalTrafficPolicy");
        }
    }

    static boolean isBalanced(ObjectNode spec) {
        return type(spec).equals(BALANCER);
    }

    private static String type(ObjectNode spec) {
        return spec.path("type").asString("");
    }

    private static boolean hasClusterIp(ObjectNode spec) {
        return !type(spec).equals("ExternalName");
    }

    private static boolean hasNodePorts(ObjectNode spec) {
        return isBalanced(spec) || type(spec).equals("NodePort");
    }

    private static boolean hasOutsideTraffic(ObjectNode spec) {
        return hasNodePorts(spec)
                || type(spec).equals("ClusterIP") && !spec.path("externalIPs").isEmpty();
    }

    private static boolean hasHealthCheckPort(ObjectNode spec) {
        return isBalanced(spec) && spec.path("externalTrafficPolicy").asString("").equals("Local");
    }

    private static Set<Integer> nodePorts(ObjectNode spec) {
        var ports = new HashSet<Integer>();
        for (ObjectNode port : Json.objectsAt(spec, "ports")) {
            JsonNode number = port.path("nodePort");
            if (number.asInt(0) != 0) {
                ports.add(number.asInt());
            }
        }
        return ports;
    }

    private static boolean same(ObjectNode spec, ObjectNode old, String field) {
        return spec.path(field).equals(old.path(field));
    }

    private static void dropUnchanged(ObjectNode spec, ObjectNode old, String field) {
        if (same(spec, old, field)) {
            spec.remove(field);
        }
    }
}
