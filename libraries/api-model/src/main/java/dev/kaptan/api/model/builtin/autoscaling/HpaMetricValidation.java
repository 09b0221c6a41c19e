package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;

/** Validates the metrics of a HorizontalPodAutoscaler as upstream does. */
final class HpaMetricValidation {

    /** Maps each metric type to the field that a metric of that type must set. */
    private static final Map<String, String> SOURCES =
            Map.of(
                    "ContainerResource", "containerResource",
                    "External", "external",
                    "Object", "object",
                    "Pods", "pods",
                    "Resource", "resource");

    private static final List<String> TARGETS = List.of("Utilization", "Value", "AverageValue");

    private final FieldErrors errors;

    private HpaMetricValidation(FieldErrors errors) {
        this.errors = errors;
    }

    static void validate(JsonNode spec, FieldErrors errors) {
        var rules = new HpaMetricValidation(errors);
        List<ObjectNode> metrics = Json.objectsAt(spec, "metrics");
        for (int i = 0; i < metrics.size(); i++) {
            rules.validateMetric(metrics.get(i), "spec.metrics[" + i + "]");
        }
    }

    private void validateMetric(ObjectNode metric, String path) {
        String type = metric.path("type").asString("");
        if (type.isEmpty()) {
            errors.required(path + ".type", "must specify a metric source type");
        }
        if (!SOURCES.containsKey(type)) {
            errors.notSupported(path + ".type", type, SOURCES.keySet());
            return;
        }
        String needed = SOURCES.getOrDefault(type, "");
        if (!metric.has(needed)) {
            errors.required(
                    path + "." + needed, "must populate information for the given metric source");
        }
        for (String source : SOURCES.values()) {
            if (metric.has(source)) {
                validateSource(source, metric.path(source), path + "." + source);
                if (!source.equals(needed)) {
                    errors.forbidden(
                            path + "." + source, "must populate the given metric source only");
                }
            }
        }
    }

    private void validateSource(String kind, JsonNode source, String path) {
        JsonNode target = source.path("target");
        String place = path + ".target";
        validateTarget(target, place);
        switch (kind) {
            case "resource", "containerResource" -> {
                validateResource(kind, source, path);
                if (!target.has("averageUtilization") && !target.has("averageValue")) {
                    errors.required(
                            place + ".averageUtilization",
                            "must set either a target raw value or a target utilization");
                } else if (target.has("averageUtilization") && target.has("averageValue")) {
                    errors.forbidden(
                            place + ".averageValue",
                            "may not set both a target raw value and a target utilization");
                }
            }
            case "pods" -> {
                validateMetricName(source, path);
                if (!target.has("averageValue")) {
                    errors.required(
                            place + ".averageValue", "must specify a positive target averageValue");
                }
            }
            case "object" -> {
                ObjectReferenceValidation.validateKindAndName(
                        source.path("describedObject"), path + ".describedObject", errors);
                Field version =
                        new Field(source, path, errors).get("describedObject", "apiVersion");
                version.invalidIf(
                        version.text().indexOf('/') != version.text().lastIndexOf('/'),
                        "unexpected GroupVersion string: " + version.text());
                validateMetricName(source, path);
                requireTargetValue(target, place, "must set either a target value or averageValue");
            }
            default -> {
                validateMetricName(source, path);
                if (target.has("value") && target.has("averageValue")) {
                    errors.forbidden(
                            place + ".value",
                            "may not set both a target value for metric and a per-pod target");
                }
                requireTargetValue(
                        target,
                        place,
                        "must set either a target value for metric or a per-pod target");
            }
        }
    }

    private void validateResource(String kind, JsonNode source, String path) {
        String name = source.path("name").asString("");
        if (name.isEmpty()) {
            errors.required(path + ".name", "must specify a resource name");
        } else if (kind.equals("containerResource")) {
            errors.invalid(path + ".name", name, ResourceNames.containerResource(name));
        }
        if (kind.equals("containerResource")) {
            String container = source.path("container").asString("");
            if (container.isEmpty()) {
                errors.required(path + ".container", "must specify a container");
            } else {
                errors.invalid(path + ".container", container, NameValidation.dnsLabel(container));
            }
        }
    }

    private void validateMetricName(JsonNode source, String path) {
        String place = path + ".metric.name";
        String name = source.path("metric").path("name").asString("");
        if (name.isEmpty()) {
            errors.required(place, "must specify a metric name");
        } else {
            errors.invalid(place, name, NameValidation.pathSegment(name));
        }
    }

    private void requireTargetValue(JsonNode target, String path, String missing) {
        if (!target.has("value") && !target.has("averageValue")) {
            errors.required(path + ".averageValue", missing);
        }
    }

    private void validateTarget(JsonNode target, String path) {
        String type = target.path("type").asString("");
        if (type.isEmpty()) {
            errors.required(path + ".type", "must specify a metric target type");
        }
        if (!TARGETS.contains(type)) {
            errors.invalid(
                    path + ".type", type, "must be either Utilization, Value, or AverageValue");
        }
        for (String field : List.of("value", "averageValue")) {
            JsonNode amount = target.path(field);
            if (!amount.isMissingNode() && Quantity.parse(amount.asString("0")).signum() <= 0) {
                errors.invalid(path + "." + field, amount.asString("0"), "must be positive");
            }
        }
        long share = target.path("averageUtilization").asLong(1);
        if (share < 1) {
            errors.invalid(path + ".averageUtilization", share, "must be greater than 0");
        }
    }
}
