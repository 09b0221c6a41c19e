package dev.kaptan.observation.cluster;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;

import tools.jackson.databind.JsonNode;

import java.util.Set;

/**
 * How much a request needs the controllers, scheduler and nodes. They cost more to start than the
 * API server, and many tests use only ConfigMaps, Secrets and custom resources.
 */
enum ComponentDemand {
    NONE,
    /** The garbage collector may have work afterwards. */
    EVENTUALLY,
    /** The response may depend on what the components create, such as Nodes or aggregated roles. */
    NOW;

    private static final Set<String> PLAIN_DATA =
            Set.of("configmaps", "secrets", "leases", "events", "customresourcedefinitions");

    static ComponentDemand of(ApiRequest request) {
        var info = request.info();
        if (!info.resourceRequest()) {
            return NONE;
        }
        boolean custom = info.apiGroup().contains(".") && !info.apiGroup().endsWith(".k8s.io");
        if (!custom && !PLAIN_DATA.contains(info.resource())) {
            return NOW;
        }
        return info.verb().startsWith("delete") ? EVENTUALLY : NONE;
    }

    /** Returns the demand of an object that has been stored, whatever form its request had. */
    static ComponentDemand of(JsonNode stored) {
        return stored.path("metadata").path("ownerReferences").isEmpty() ? NONE : EVENTUALLY;
    }
}
