package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.rest.service.ServiceIpRange;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Builds the {@code kubernetes} ServiceCIDR, which publishes the Service IP range. */
final class DefaultServiceCidr {

    private DefaultServiceCidr() {}

    /** Returns the ServiceCIDR object for the cluster's primary ranges. */
    static ObjectNode object(List<ServiceIpRange> ranges) {
        ObjectNode range = Json.object();
        range.put("apiVersion", "networking.k8s.io/v1").put("kind", "ServiceCIDR");
        range.putObject("metadata").put("name", "kubernetes");
        var cidrs = range.putObject("spec").putArray("cidrs");
        ranges.forEach(each -> cidrs.add(each.toString()));
        return range;
    }

    /**
     * Adds the second range in place if the server has become dual-stack, the only change allowed.
     */
    static ObjectNode withSecondFamily(ObjectNode existing, ObjectNode desired) {
        var cidrs = Json.at(existing, "spec", "cidrs");
        var wanted = Json.at(desired, "spec", "cidrs");
        if (cidrs.size() == 1 && cidrs.path(0).equals(wanted.path(0))) {
            Json.ensureObject(existing, "spec").set("cidrs", wanted.deepCopy());
        }
        return existing;
    }

    /** Adds upstream's Ready condition to {@code existing} in place. */
    static ObjectNode ready(ObjectNode existing) {
        if (Json.at(existing, "status", "conditions").isEmpty()) {
            Json.ensureObject(existing, "status")
                    .putArray("conditions")
                    .addObject()
                    .put("type", "Ready")
                    .put("status", "True")
                    .put("reason", "")
                    .put("message", "Kubernetes Service CIDR is ready")
                    .put(
                            "lastTransitionTime",
                            Json.text(existing, "metadata", "creationTimestamp"));
        }
        return existing;
    }
}
