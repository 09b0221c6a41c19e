package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Computes the Table cells of APIServices. */
final class ApiServiceCells {

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "apiServiceReference",
                    CellFunction.text(ApiServiceCells::reference),
                    "apiServiceAvailable",
                    CellFunction.text(ApiServiceCells::available));

    private ApiServiceCells() {}

    private static String reference(ObjectNode apiService) {
        JsonNode service = Json.at(apiService, "spec", "service");
        return service.isObject()
                ? Json.text(service, "namespace") + "/" + Json.text(service, "name")
                : "Local";
    }

    private static String available(ObjectNode apiService) {
        return Json.objectsAt(apiService, "status", "conditions").stream()
                .filter(each -> Json.text(each, "type").equals("Available"))
                .findFirst()
                .map(ApiServiceCells::format)
                .orElse("Unknown");
    }

    private static String format(ObjectNode condition) {
        String status = Json.text(condition, "status");
        return status.equals("True")
                ? status
                : status + " (" + Json.text(condition, "reason") + ")";
    }
}
