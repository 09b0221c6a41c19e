package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

/**
 * The endpoints of the Service {@code default/kubernetes}, which the API servers write. A server
 * that listens on loopback has a loopback address there, which upstream's would refuse to publish.
 */
final class ApiServerEndpoints {

    private ApiServerEndpoints() {}

    /** Whether they are, be it as Endpoints or as an EndpointSlice. */
    static boolean are(ObjectNode endpoints) {
        return Json.text(endpoints, "metadata", "namespace").equals("default")
                && Json.text(endpoints, "metadata", "name").equals("kubernetes");
    }
}
