package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * What the query of a write says, as admission shows it to webhooks and policies.
 *
 * @param fields those of upstream's options that are there; never changed
 */
record WriteOptions(ObjectNode fields) {

    private static final String VERSION = "meta.k8s.io/v1";

    /** Those of the server's own writes. */
    static final WriteOptions NONE = new WriteOptions(Json.object());

    static WriteOptions of(ApiRequest request) {
        var query = request.query();
        ObjectNode fields = Json.object();
        List<String> dryRun = query.all("dryRun");
        if (!dryRun.isEmpty()) {
            dryRun.forEach(fields.putArray("dryRun")::add);
        }
        for (String name : List.of("fieldManager", "fieldValidation")) {
            if (!query.first(name).isEmpty()) {
                fields.put(name, query.first(name));
            }
        }
        return new WriteOptions(fields);
    }

    /**
     * A patch has the options of the update or creation that it causes, as upstream shows it; a
     * connection has none.
     */
    ObjectNode json(Operation operation) {
        if (operation == Operation.CONNECT) {
            return Json.object();
        }
        ObjectNode json = ofKind(operation == Operation.CREATE ? "CreateOptions" : "UpdateOptions");
        json.setAll(fields);
        return json;
    }

    static ObjectNode ofKind(String kind) {
        return Json.object().put("kind", kind).put("apiVersion", VERSION);
    }
}
