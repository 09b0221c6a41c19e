package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/**
 * Identifies the endpoints of the {@code default/kubernetes} Service. They may contain a loopback
 * IP, which upstream would reject, because the API server may listen on loopback.
 */
final class ApiServerEndpointsMatcher {

    private ApiServerEndpointsMatcher() {}

    /**
     * Returns whether an Endpoints or EndpointSlice object is that of {@code default/kubernetes}.
     */
    static boolean matches(ObjectNode endpoints) {
        return Json.text(endpoints, "metadata", "namespace").equals("default")
                && Json.text(endpoints, "metadata", "name").equals("kubernetes");
    }
}
