package dev.kaptan.api.engine.extension.metrics;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Renders metrics as a table for {@code kubectl get}, with metrics-server's columns. */
final class MetricsTable {

    private MetricsTable() {}

    static ObjectNode of(List<ObjectNode> items) {
        ObjectNode table = Json.object();
        table.put("kind", "Table").put("apiVersion", "meta.k8s.io/v1").putObject("metadata");
        ArrayNode columns = table.putArray("columnDefinitions");
        column(columns, "Name", "name", "Name of the resource");
        column(columns, "cpu", "quantity", "Used CPU");
        column(columns, "memory", "quantity", "Used memory");
        column(columns, "Window", "duration", "The interval that was measured");
        ArrayNode rows = table.putArray("rows");
        items.forEach(item -> row(rows.addObject(), item));
        return table;
    }

    private static void column(ArrayNode columns, String name, String format, String description) {
        columns.addObject()
                .put("name", name)
                .put("type", "string")
                .put("format", format)
                .put("description", description)
                .put("priority", 0);
    }

    private static void row(ObjectNode row, ObjectNode item) {
        row.putArray("cells")
                .add(Json.text(item, "metadata", "name"))
                .add(total(item, "cpu"))
                .add(total(item, "memory"))
                .add(Json.text(item, "window"));
        ObjectNode object = row.putObject("object");
        object.put("kind", "PartialObjectMetadata").put("apiVersion", "meta.k8s.io/v1");
        object.set("metadata", item.path("metadata"));
    }

    private static String total(ObjectNode item, String resource) {
        if (item.has("usage")) {
            return Json.text(item, "usage", resource);
        }
        var sum = Quantity.ZERO;
        for (ObjectNode container : Json.objectsAt(item, "containers")) {
            sum = Quantity.parse(Json.text(container, "usage", resource)).plus(sum);
        }
        return sum.toString();
    }
}
