package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The query options of a write request, as admission webhooks and policies see them.
 *
 * @param fields the options that the client set, by upstream's field names; never modified
 * @param verb the verb with which the request was authorized
 */
record WriteOptions(ObjectNode fields, String verb) {

    private static final String VERSION = "meta.k8s.io/v1";

    /** No options, for writes that the API server makes itself. */
    static final WriteOptions NONE = new WriteOptions(Json.object(), "update");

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
        return new WriteOptions(fields, request.info().verb());
    }

    /**
     * Returns these options as CreateOptions or UpdateOptions, or an empty object for CONNECT. As
     * upstream, admission never sees PatchOptions.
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
