package dev.kaptan.api.model.table;

import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Computes the Table cells of HorizontalPodAutoscalers. */
final class AutoscalerCells {

    private static final int MAX_SHOWN = 2;

    static final Map<String, CellFunction> ALL =
            Map.of(
                    "autoscalerMinimum",
                    CellFunction.text(autoscaler ->
                            Json.at(autoscaler, "spec", "minReplicas").asString("<unset>")),
                    "autoscalerReference",
                    CellFunction.text(autoscaler ->
                            Json.text(autoscaler, "spec", "scaleTargetRef", "kind")
                                    + "/"
                                    + Json.text(autoscaler, "spec", "scaleTargetRef", "name")),
                    "autoscalerTargets",
                    CellFunction.text(autoscaler -> targets(stored(autoscaler))));

    private AutoscalerCells() {}

    /** Converts the autoscaler to {@code autoscaling/v2}, which has fields for all metrics. */
    private static ObjectNode stored(ObjectNode autoscaler) {
        Kind kind =
                BuiltInKinds.kinds()
                        .byApiVersion(
                                autoscaler.path("apiVersion").asString(""),
                                "HorizontalPodAutoscaler");
        StorageConversion conversion = kind == null ? null : kind.strategy().storageConversion();
        return conversion == null ? autoscaler : conversion.toStored(autoscaler);
    }

    private static String targets(ObjectNode autoscaler) {
        List<ObjectNode> metrics = Json.objectsAt(autoscaler, "spec", "metrics");
        List<ObjectNode> measured = Json.objectsAt(autoscaler, "status", "currentMetrics");
        if (metrics.isEmpty()) {
            return CellFunction.NONE;
        }
        var texts = new ArrayList<String>();
        for (int i = 0; i < metrics.size(); i++) {
            texts.add(
                    target(metrics.get(i), i < measured.size() ? measured.get(i) : Json.object()));
        }
        String shown = String.join(", ", texts.subList(0, Math.min(MAX_SHOWN, texts.size())));
        return texts.size() > MAX_SHOWN
                ? shown + " + " + (texts.size() - MAX_SHOWN) + " more..."
                : shown;
    }

    private static String target(ObjectNode metric, ObjectNode status) {
        return switch (metric.path("type").asString("")) {
            case "Resource" -> resource(metric.path("resource"), status.path("resource"));
            case "ContainerResource" ->
                    resource(metric.path("containerResource"), status.path("containerResource"));
            case "Pods" -> values(metric.path("pods"), status.path("pods"), "averageValue");
            case "Object" -> valueOrAverage(metric.path("object"), status.path("object"));
            case "External" -> valueOrAverage(metric.path("external"), status.path("external"));
            default -> "<unknown type>";
        };
    }

    private static String resource(JsonNode metric, JsonNode status) {
        String name = metric.path("name").asString("") + ": ";
        if (metric.path("target").has("averageValue")) {
            return name + values(metric, status, "averageValue");
        }
        JsonNode desired = metric.path("target").path("averageUtilization");
        JsonNode current = status.path("current").path("averageUtilization");
        return name
                + (current.isNumber() ? current.asInt() + "%" : HumanDuration.UNKNOWN)
                + "/"
                + (desired.isNumber() ? desired.asInt() + "%" : "<auto>");
    }

    private static String valueOrAverage(JsonNode metric, JsonNode status) {
        return metric.path("target").has("averageValue")
                ? values(metric, status, "averageValue") + " (avg)"
                : values(metric, status, "value");
    }

    private static String values(JsonNode metric, JsonNode status, String field) {
        return CellFunction.orElse(
                        status.path("current").path(field).asString(""), HumanDuration.UNKNOWN)
                + "/"
                + metric.path("target").path(field).asString("");
    }
}
