package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The one metric that {@code autoscaling/v1} has fields for: utilisation of CPU in percent. */
final class CpuUtilizationMetric {

    /** What an autoscaler aims at that names no metric. */
    static final int USUAL_PERCENT = 80;

    private CpuUtilizationMetric() {}

    static ObjectNode usual() {
        return wanted(USUAL_PERCENT);
    }

    static ObjectNode wanted(int percent) {
        ObjectNode metric = Json.object();
        metric.put("type", "Resource");
        metric.putObject("resource")
                .put("name", "cpu")
                .putObject("target")
                .put("type", "Utilization")
                .put("averageUtilization", percent);
        return metric;
    }

    static ObjectNode measured(int percent) {
        ObjectNode metric = Json.object();
        metric.put("type", "Resource");
        metric.putObject("resource")
                .put("name", "cpu")
                .putObject("current")
                .put("averageUtilization", percent);
        return metric;
    }

    /**
     * The percentage of a metric or of its status; null where it is about something else.
     *
     * @param part {@code target} or {@code current}
     */
    static @Nullable Integer percent(JsonNode metric, String part) {
        JsonNode value = Json.at(metric, "resource", part, "averageUtilization");
        boolean cpu =
                metric.path("type").asString("").equals("Resource")
                        && Json.text(metric, "resource", "name").equals("cpu");
        return cpu && value.isNumber() ? value.asInt() : null;
    }
}
