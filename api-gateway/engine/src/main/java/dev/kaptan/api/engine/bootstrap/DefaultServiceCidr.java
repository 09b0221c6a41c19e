package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/** Builds the {@code kubernetes} ServiceCIDR, which publishes the Service IP range. */
final class DefaultServiceCidr {

    private DefaultServiceCidr() {}

    /** Returns the ServiceCIDR object for a range such as {@code 10.96.0.0/16}. */
    static ObjectNode object(String cidr) {
        ObjectNode range = Json.object();
        range.put("apiVersion", "networking.k8s.io/v1").put("kind", "ServiceCIDR");
        range.putObject("metadata").put("name", "kubernetes");
        range.putObject("spec").putArray("cidrs").add(cidr);
        return range;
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
