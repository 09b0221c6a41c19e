package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.Function;

/**
 * One request that changes nothing, and what is compared of its response.
 *
 * @param recorded whether upstream's result is recorded, so that the case also runs without
 *     upstream
 */
record CrdCase(String name, Request request, Function<Response, JsonNode> view, boolean recorded) {

    /** Returns whether a generated case is one of the sample that is recorded. */
    static boolean isSampled(String name, int oneIn) {
        return Math.floorMod(name.hashCode(), oneIn) == 0;
    }

    /** Returns the outcome without the metadata that is the same in all cases. */
    static JsonNode withoutMetadata(Response response) {
        ObjectNode outcome = response.outcome();
        if (outcome.get("object") instanceof ObjectNode object) {
            object.remove(List.of("apiVersion", "kind"));
            Json.ensureObject(object, "metadata").retain("generation", "labels");
        }
        return outcome;
    }

    JsonNode run(ApiClient server) {
        return view.apply(server.send(request));
    }
}
