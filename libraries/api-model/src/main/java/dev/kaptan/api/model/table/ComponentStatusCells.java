package dev.kaptan.api.model.table;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.Map;

/** Cells of components' health. */
final class ComponentStatusCells {

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "componentStatus",
                    CellFunction.text(ComponentStatusCells::status),
                    "componentMessage",
                    CellFunction.text(component -> healthy(component, "message")),
                    "componentError",
                    CellFunction.text(component -> healthy(component, "error")));

    private ComponentStatusCells() {}

    private static String status(ObjectNode component) {
        return switch (healthy(component, "status")) {
            case "" -> "Unknown";
            case "True" -> "Healthy";
            default -> "Unhealthy";
        };
    }

    /** A field of the condition {@code Healthy}. */
    private static String healthy(ObjectNode component, String field) {
        return Json.objectsAt(component, "conditions").stream()
                .filter(each -> Json.text(each, "type").equals("Healthy"))
                .map(each -> Json.text(each, field))
                .findFirst()
                .orElse("");
    }
}
