package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CPU utilization in percent, the only metric that {@code autoscaling/v1} has fields for. */
final class CpuUtilizationMetric {

    /** The target CPU utilization of an autoscaler that specifies no metric. */
    static final int DEFAULT_PERCENT = 80;

    private CpuUtilizationMetric() {}

    static ObjectNode defaultSpec() {
        return spec(DEFAULT_PERCENT);
    }

    static ObjectNode spec(int percent) {
        ObjectNode metric = Json.object();
        metric.put("type", "Resource");
        metric.putObject("resource")
                .put("name", "cpu")
                .putObject("target")
                .put("type", "Utilization")
                .put("averageUtilization", percent);
        return metric;
    }

    static ObjectNode status(int percent) {
        ObjectNode metric = Json.object();
        metric.put("type", "Resource");
        metric.putObject("resource")
                .put("name", "cpu")
                .putObject("current")
                .put("averageUtilization", percent);
        return metric;
    }

    /**
     * Returns a metric's CPU utilization in percent, or null if it measures something else.
     *
     * @param part {@code target} for a metric in the spec, {@code current} for one in the status
     */
    static @Nullable Integer percent(JsonNode metric, String part) {
        JsonNode value = Json.at(metric, "resource", part, "averageUtilization");
        boolean cpu =
                metric.path("type").asString("").equals("Resource")
                        && Json.text(metric, "resource", "name").equals("cpu");
        return cpu && value.isNumber() ? value.asInt() : null;
    }
}
