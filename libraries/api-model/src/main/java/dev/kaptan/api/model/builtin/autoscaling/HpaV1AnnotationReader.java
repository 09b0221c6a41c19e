package dev.kaptan.api.model.builtin.autoscaling;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Reads what clients of {@code autoscaling/v1} write into annotations. Metrics may be in the words
 * of v1, as upstream and old charts have them, or of v2. No schema has checked any of it, so only
 * what has the type of its field is taken.
 */
final class HpaV1AnnotationReader {

    private static final List<String> OF_RESOURCES = List.of("containerResource", "resource");
    private static final List<String> OF_OTHERS = List.of("external", "object", "pods");

    private HpaV1AnnotationReader() {}

    /**
     * The value of the field of v2 that an annotation stands for.
     *
     * @param word the last one of the annotation's name
     * @throws IllegalArgumentException where the text has another type
     */
    static JsonNode read(String word, JsonNode written) {
        if (word.equals("behavior")) {
            return behavior(written);
        }
        require(written.isArray(), written);
        ArrayNode list = Json.array();
        for (JsonNode item : written) {
            require(item.isObject(), item);
            list.add(word.equals("metrics") ? metric(item) : item);
        }
        return list;
    }

    private static void require(boolean met, JsonNode value) {
        if (!met) {
            throw new IllegalArgumentException("unexpected " + value);
        }
    }

    private static ObjectNode metric(JsonNode written) {
        ObjectNode metric = Json.object();
        text(written.path("type"), "type", metric);
        for (String source : OF_RESOURCES) {
            if (written.path(source).isObject()) {
                metric.set(source, ofResource(written.path(source)));
            }
        }
        for (String source : OF_OTHERS) {
            if (written.path(source).isObject()) {
                metric.set(source, ofOther(written.path(source)));
            }
        }
        return metric;
    }

    private static ObjectNode ofResource(JsonNode written) {
        ObjectNode source = Json.object();
        text(written.path("name"), "name", source);
        text(written.path("container"), "container", source);
        source.set("target", target(written.has("target") ? written.path("target") : written));
        return source;
    }

    private static ObjectNode ofOther(JsonNode written) {
        boolean old = written.has("metricName");
        JsonNode named = written.path("metric");
        ObjectNode source = Json.object();
        ObjectNode metric = source.putObject("metric");
        text(old ? written.path("metricName") : named.path("name"), "name", metric);
        JsonNode selector = either(old ? written : named, "selector", "metricSelector");
        if (selector.isObject()) {
            metric.set("selector", selector);
        }
        JsonNode about = written.path(old ? "target" : "describedObject");
        if (about.isObject()) {
            ObjectNode described = source.putObject("describedObject");
            for (String field : List.of("apiVersion", "kind", "name")) {
                text(about.path(field), field, described);
            }
        }
        source.set("target", target(old ? written : written.path("target")));
        return source;
    }

    /** In v1 the amounts stand beside the metric, and say by their names of what type they are. */
    private static ObjectNode target(JsonNode written) {
        ObjectNode target = Json.object();
        amount(either(written, "value", "targetValue"), "value", target);
        amount(either(written, "averageValue", "targetAverageValue"), "averageValue", target);
        number(
                either(written, "averageUtilization", "targetAverageUtilization"),
                "averageUtilization",
                target);
        String type =
                target.has("averageUtilization")
                        ? "Utilization"
                        : target.has("averageValue") ? "AverageValue" : "Value";
        return target.put("type", written.path("type").asString(type));
    }

    /** Upstream writes it with capitals, and reads either. */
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
        number(at(written, "stabilizationWindowSeconds"), "stabilizationWindowSeconds", rules);
        text(at(written, "selectPolicy"), "selectPolicy", rules);
        amount(at(written, "tolerance"), "tolerance", rules);
        ArrayNode policies = rules.putArray("policies");
        for (JsonNode each : at(written, "policies")) {
            ObjectNode policy = policies.addObject();
            text(at(each, "type"), "type", policy);
            number(at(each, "value"), "value", policy);
            number(at(each, "periodSeconds"), "periodSeconds", policy);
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

    private static void text(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            require(value.isString(), value);
            object.put(field, value.stringValue());
        }
    }

    private static void number(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            require(value.isIntegralNumber() && value.canConvertToInt(), value);
            object.set(field, value);
        }
    }

    private static void amount(JsonNode value, String field, ObjectNode object) {
        if (!isAbsent(value)) {
            object.put(field, Quantity.parse(value.asString("")).toString());
        }
    }
}
