package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.meta.ObjectReferenceValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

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

    private HpaMetricValidation() {}

    static void validate(Field metric) {
        Field type = metric.get("type");
        type.require("must specify a metric source type");
        type.requireOneOf(SOURCES.keySet());
        String needed = SOURCES.get(type.text());
        if (needed == null) {
            return;
        }
        metric.get(needed)
                .requiredIf(
                        !metric.has(needed),
                        "must populate information for the given metric source");
        for (String source : SOURCES.values()) {
            if (metric.has(source)) {
                validateSource(source, metric.get(source));
                metric.get(source)
                        .forbiddenIf(
                                !source.equals(needed),
                                "must populate the given metric source only");
            }
        }
    }

    private static void validateSource(String kind, Field source) {
        Field target = source.get("target");
        Field average = target.get("averageValue");
        Field value = target.get("value");
        validateTarget(target);
        switch (kind) {
            case "resource", "containerResource" -> {
                validateResource(kind, source);
                Field utilization = target.get("averageUtilization");
                utilization.requiredIf(
                        !utilization.isSet() && !average.isSet(),
                        "must set either a target raw value or a target utilization");
                average.forbiddenIf(
                        utilization.isSet() && average.isSet(),
                        "may not set both a target raw value and a target utilization");
            }
            case "pods" -> {
                validateMetricName(source);
                average.requiredIf(!average.isSet(), "must specify a positive target averageValue");
            }
            case "object" -> {
                ObjectReferenceValidation.validateKindAndName(source.get("describedObject"));
                Field version = source.get("describedObject", "apiVersion");
                version.invalidIf(
                        version.text().indexOf('/') != version.text().lastIndexOf('/'),
                        "unexpected GroupVersion string: " + version.text());
                validateMetricName(source);
                average.requiredIf(
                        !value.isSet() && !average.isSet(),
                        "must set either a target value or averageValue");
            }
            default -> {
                validateMetricName(source);
                value.forbiddenIf(
                        value.isSet() && average.isSet(),
                        "may not set both a target value for metric and a per-pod target");
                average.requiredIf(
                        !value.isSet() && !average.isSet(),
                        "must set either a target value for metric or a per-pod target");
            }
        }
    }

    private static void validateResource(String kind, Field source) {
        source.get("name").require("must specify a resource name");
        if (kind.equals("containerResource")) {
            source.get("name").checkIfNotEmpty(ResourceNames::containerResource);
            source.get("container")
                    .checkRequired(NameValidation::dnsLabel, "must specify a container");
        }
    }

    private static void validateMetricName(Field source) {
        source.get("metric", "name")
                .checkRequired(NameValidation::pathSegment, "must specify a metric name");
    }

    private static void validateTarget(Field target) {
        Field type = target.get("type").or("");
        type.require("must specify a metric target type");
        type.invalidIf(
                !TARGETS.contains(type.text()),
                "must be either Utilization, Value, or AverageValue");
        for (Field amount : List.of(target.get("value"), target.get("averageValue"))) {
            amount.invalidIf(amount.isSet() && amount.quantity().signum() <= 0, "must be positive");
        }
        Field share = target.get("averageUtilization").or(1);
        share.invalidIf(share.number() < 1, "must be greater than 0");
    }
}
