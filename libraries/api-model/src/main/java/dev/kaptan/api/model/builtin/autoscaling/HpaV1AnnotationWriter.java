package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

import java.util.List;

/** Converts v2 metrics to the form that they have in the annotations of {@code autoscaling/v1}. */
final class HpaV1AnnotationWriter {
    private HpaV1AnnotationWriter() {}

    /**
     * @param part {@code target} for the metrics of a spec, {@code current} for those of a status
     */
    static ArrayNode metrics(JsonNode metrics, String part) {
        ArrayNode list = Json.array();
        for (JsonNode metric : metrics) {
            ObjectNode written = list.addObject().put("type", Json.text(metric, "type"));
            for (String name :
                    List.of("object", "pods", "resource", "containerResource", "external")) {
                if (metric.path(name).isObject()) {
                    written.set(name, source(name, metric.path(name), part));
                }
            }
        }
        return list;
    }

    private static ObjectNode source(String type, JsonNode source, String part) {
        JsonNode metric = source.path("metric");
        JsonNode value = source.path(part).path("value");
        JsonNode average = source.path(part).path("averageValue");
        boolean isStatus = part.equals("current");
        ObjectNode written = Json.object();
        switch (type) {
            case "object" -> {
                written.set("target", source.path("describedObject"));
                written.set("metricName", metric.path("name"));
                written.set(part + "Value", orZero(value));
                written.set("selector", metric.path("selector"));
                written.set("averageValue", average);
            }
            case "pods" -> {
                written.set("metricName", metric.path("name"));
                written.set(part + "AverageValue", orZero(average));
                written.set("selector", metric.path("selector"));
            }
            case "external" -> {
                written.set("metricName", metric.path("name"));
                written.set("metricSelector", metric.path("selector"));
                written.set(part + "Value", isStatus ? orZero(value) : value);
                written.set(part + "AverageValue", average);
            }
            default -> {
                written.set("name", source.path("name"));
                written.set(
                        part + "AverageUtilization", source.path(part).path("averageUtilization"));
                written.set(part + "AverageValue", isStatus ? orZero(average) : average);
                written.set("container", source.path("container"));
            }
        }
        return written.removeIf(JsonNode::isMissingNode);
    }

    private static JsonNode orZero(JsonNode quantity) {
        return quantity.isMissingNode() ? StringNode.valueOf("0") : quantity;
    }
}
