package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Parses the annotations in which {@code autoscaling/v1} stores v2 fields. Metrics may be in the v1
 * or the v2 format. This class checks value types itself, because annotations have no schema.
 */
final class HpaV1AnnotationReader {

    private static final List<String> RESOURCE_SOURCES = List.of("containerResource", "resource");
    private static final List<String> OTHER_SOURCES = List.of("external", "object", "pods");

    private HpaV1AnnotationReader() {}

    /**
     * Returns the value of the v2 field that an annotation represents.
     *
     * @param suffix the last segment of the annotation's name
     * @throws IllegalArgumentException if the value has the wrong type
     */
    static JsonNode read(String suffix, JsonNode written) {
        if (suffix.equals("behavior")) {
            return behavior(written);
        }
        require(written.isArray(), written);
        ArrayNode list = Json.array();
        for (JsonNode item : written) {
            require(item.isObject(), item);
            list.add(
                    switch (suffix) {
                        case "metrics" -> metric(item, "target");
                        case "current-metrics" -> metric(item, "current");
                        default -> item;
                    });
        }
        return list;
    }

    private static void require(boolean met, JsonNode value) {
        if (!met) {
            throw new IllegalArgumentException("unexpected " + value);
        }
    }

    /**
     * @param part {@code target} in a spec, {@code current} in a status
     */
    private static ObjectNode metric(JsonNode written, String part) {
        ObjectNode metric = Json.object();
        copyString(written.path("type"), "type", metric);
        for (String source : RESOURCE_SOURCES) {
            if (written.path(source).isObject()) {
                metric.set(source, resourceSource(written.path(source), part));
            }
        }
        for (String source : OTHER_SOURCES) {
            if (written.path(source).isObject()) {
                metric.set(source, otherSource(written.path(source), part));
            }
        }
        return metric;
    }

    private static ObjectNode resourceSource(JsonNode written, String part) {
        ObjectNode source = Json.object();
        copyString(written.path("name"), "name", source);
        copyString(written.path("container"), "container", source);
        source.set(part, values(written.has(part) ? written.path(part) : written, part));
        return source;
    }

    private static ObjectNode otherSource(JsonNode written, String part) {
        boolean old = written.has("metricName");
        JsonNode named = written.path("metric");
        ObjectNode source = Json.object();
        ObjectNode metric = source.putObject("metric");
        copyString(old ? written.path("metricName") : named.path("name"), "name", metric);
        JsonNode selector = either(old ? written : named, "selector", "metricSelector");
        if (selector.isObject()) {
            metric.set("selector", selector);
        }
        JsonNode about = written.path(old ? "target" : "describedObject");
        if (about.isObject()) {
            ObjectNode described = source.putObject("describedObject");
            for (String field : List.of("apiVersion", "kind", "name")) {
                copyString(about.path(field), field, described);
            }
        }
        source.set(part, values(old ? written : written.path(part), part));
        return source;
    }

    /**
     * Builds a v2 target or current value from v2 fields or from v1 fields such as {@code
     * targetValue}.
     */
    private static ObjectNode values(JsonNode written, String part) {
        ObjectNode target = Json.object();
        copyQuantity(either(written, "value", part + "Value"), "value", target);
        copyQuantity(
                either(written, "averageValue", part + "AverageValue"), "averageValue", target);
        copyInteger(
                either(written, "averageUtilization", part + "AverageUtilization"),
                "averageUtilization",
                target);
        if (part.equals("current")) {
            return target;
        }
        String type =
                target.has("averageUtilization")
                        ? "Utilization"
                        : target.has("averageValue") ? "AverageValue" : "Value";
        return target.put("type", written.path("type").asString(type));
    }

    /**
     * Parses the scaling behavior, also accepting the capitalized field names that upstream writes.
     */
    private static ObjectNode behavior(JsonNode written) {
        require(written.isObject(), written);
        ObjectNode behavior = Json.object();
        for (String direction : List.of("scaleUp", "scaleDown")) {
            JsonNode rules = at(written, direction);
            if (rules.isObject()) {
                behavior.set(direction, rules(rules));
            }
        }
        return behavior;
    }

    private static ObjectNode rules(JsonNode written) {
        ObjectNode rules = Json.object();
        copyInteger(at(written, "stabilizationWindowSeconds"), "stabilizationWindowSeconds", rules);
        copyString(at(written, "selectPolicy"), "selectPolicy", rules);
        copyQuantity(at(written, "tolerance"), "tolerance", rules);
        ArrayNode policies = rules.putArray("policies");
        for (JsonNode each : at(written, "policies")) {
            ObjectNode policy = policies.addObject();
            copyString(at(each, "type"), "type", policy);
            copyInteger(at(each, "value"), "value", policy);
            copyInteger(at(each, "periodSeconds"), "periodSeconds", policy);
        }
        return rules;
    }

    private static JsonNode at(JsonNode object, String name) {
        return either(object, name, Character.toUpperCase(name.charAt(0)) + name.substring(1));
    }

    private static JsonNode either(JsonNode object, String name, String other) {
        return object.has(name) ? object.path(name) : object.path(other);
    }

    private static boolean isAbsent(JsonNode value) {
        return value.isMissingNode() || value.isNull();
    }

    private static void copyString(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            require(value.isString(), value);
            object.put(field, value.stringValue());
        }
    }

    private static void copyInteger(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            require(value.isIntegralNumber() && value.canConvertToInt(), value);
            object.set(field, value);
        }
    }

    private static void copyQuantity(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            object.put(field, Quantity.parse(value.asString("")).toString());
        }
    }
}
