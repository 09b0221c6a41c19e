package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Drops the fields that a Service's new type does not support, so that a client can change only
 * {@code spec.type}. As in upstream's {@code dropTypeDependentFields}, a field that the update also
 * modifies is kept and then fails validation.
 */
final class TypeDependentFieldPruner {
    private static final String BALANCER = "LoadBalancer";

    private TypeDependentFieldPruner() {}

    /** Removes the unsupported fields from {@code spec} in place. */
    static void dropFields(ObjectNode spec, ObjectNode old) {
        if (hasClusterIp(old) && !hasClusterIp(spec)) {
            if (isUnchanged(spec, old, "clusterIP") && isUnchanged(spec, old, "clusterIPs")) {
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
        if (isExternallyAccessible(old) && !isExternallyAccessible(spec)) {
            dropUnchanged(spec, old, "externalTrafficPolicy");
        }
    }

    static boolean isLoadBalancer(ObjectNode spec) {
        return type(spec).equals(BALANCER);
    }

    private static String type(ObjectNode spec) {
        return spec.path("type").asString("");
    }

    private static boolean hasClusterIp(ObjectNode spec) {
        return !type(spec).equals("ExternalName");
    }

    private static boolean hasNodePorts(ObjectNode spec) {
        return isLoadBalancer(spec) || type(spec).equals("NodePort");
    }

    private static boolean isExternallyAccessible(ObjectNode spec) {
        return hasNodePorts(spec)
                || type(spec).equals("ClusterIP") && !spec.path("externalIPs").isEmpty();
    }

    private static boolean hasHealthCheckPort(ObjectNode spec) {
        return isLoadBalancer(spec)
                && spec.path("externalTrafficPolicy").asString("").equals("Local");
    }

    static Set<Integer> nodePorts(ObjectNode spec) {
        var ports = new HashSet<Integer>();
        for (ObjectNode port : Json.objectsAt(spec, "ports")) {
            JsonNode number = port.path("nodePort");
            if (number.asInt(0) != 0) {
                ports.add(number.asInt());
            }
        }
        return ports;
    }

    private static boolean isUnchanged(ObjectNode spec, ObjectNode old, String field) {
        return spec.path(field).equals(old.path(field));
    }

    private static void dropUnchanged(ObjectNode spec, ObjectNode old, String field) {
        if (isUnchanged(spec, old, field)) {
            spec.remove(field);
        }
    }
}
