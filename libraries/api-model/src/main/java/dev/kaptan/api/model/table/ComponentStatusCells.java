package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Computes the Table cells of ComponentStatuses. */
final class ComponentStatusCells {

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "componentStatus",
                    CellFunction.text(ComponentStatusCells::status),
                    "componentMessage",
                    CellFunction.text(component -> healthyConditionField(component, "message")),
                    "componentError",
                    CellFunction.text(component -> healthyConditionField(component, "error")));

    private ComponentStatusCells() {}

    private static String status(ObjectNode component) {
        return switch (healthyConditionField(component, "status")) {
            case "" -> "Unknown";
            case "True" -> "Healthy";
            default -> "Unhealthy";
        };
    }

    /** Returns a field of the {@code Healthy} condition. */
    private static String healthyConditionField(ObjectNode component, String field) {
        return Json.objectsAt(component, "conditions").stream()
                .filter(each -> Json.text(each, "type").equals("Healthy"))
                .map(each -> Json.text(each, field))
                .findFirst()
                .orElse("");
    }
}
