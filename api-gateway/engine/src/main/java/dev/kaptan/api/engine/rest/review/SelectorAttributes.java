package dev.kaptan.api.engine.rest.review;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.api.model.selector.LabelSelector;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Reads and writes the selectors in a review's {@code resourceAttributes} (<a
 * href="https://github.com/kubernetes/enhancements/issues/4601">KEP-4601</a>): either raw text or
 * requirements.
 */
public final class SelectorAttributes {

    static final String FIELDS = "fieldSelector";
    static final String LABELS = "labelSelector";

    private SelectorAttributes() {}

    /** Adds a request's selectors, skipping invalid ones. */
    public static void add(ObjectNode attributes, RequestInfo request) {
        if (!request.fieldSelector().isEmpty()) {
            try {
                add(attributes, FieldSelector.parse(request.fieldSelector()));
            } catch (IllegalArgumentException rejectedLater) {
                // Omits the invalid selector; the request fails later.
            }
        }
        if (!request.labelSelector().isEmpty()) {
            try {
                add(attributes, LabelSelector.parse(request.labelSelector()));
            } catch (IllegalArgumentException rejectedLater) {
                // Omits the invalid selector; the request fails later.
            }
        }
    }

    private static void add(ObjectNode attributes, FieldSelector selector) {
        for (var each : selector.requirements()) {
            String operator = each.negated() ? "NotIn" : "In";
            add(attributes, FIELDS, each.field(), operator, List.of(each.value()));
        }
    }

    /** Adds a label selector, unless it uses a numeric comparison, which reviews cannot express. */
    private static void add(ObjectNode attributes, LabelSelector selector) {
        boolean comparing =
                selector.requirements().stream().anyMatch(each -> operator(each).isEmpty());
        if (!comparing) {
            for (var each : selector.requirements()) {
                add(attributes, LABELS, each.key(), operator(each), each.values());
            }
        }
    }

    private static String operator(LabelSelector.Requirement requirement) {
        return switch (requirement.operator()) {
            case EQUALS, IN -> "In";
            case NOT_EQUALS, NOT_IN -> "NotIn";
            case EXISTS -> "Exists";
            case DOES_NOT_EXIST -> "DoesNotExist";
            case GREATER_THAN, LESS_THAN -> "";
        };
    }

    private static void add(
            ObjectNode attributes, String name, String key, String operator, List<String> values) {
        ObjectNode requirement = attributes.withObject(name).withArray("requirements").addObject();
        requirement.put("key", key).put("operator", operator);
        if (!values.isEmpty()) {
            ArrayNode list = requirement.putArray("values");
            values.stream().sorted().forEach(list::add);
        }
    }

    static void check(Field attributes) {
        for (String name : List.of(FIELDS, LABELS)) {
            if (attributes.has(name)) {
                check(attributes.get(name), name);
            }
        }
    }

    private static void check(Field selector, String name) {
        Field raw = selector.get("rawSelector");
        Field requirements = selector.get("requirements");
        raw.invalidIf(
                !raw.isEmpty() && !requirements.isEmpty(),
                "may not specified at the same time as requirements");
        requirements.requiredIf(
                raw.isEmpty() && requirements.isEmpty(),
                "when "
                        + selector.path()
                        + " is specified, requirements or rawSelector is required");
        for (Field requirement : requirements.items()) {
            if (name.equals(LABELS)) {
                LabelSelectorValidation.validateRequirement(requirement);
            } else {
                LabelSelectorValidation.validateValueCount(requirement);
                requirement.get("key").require("must be specified");
            }
        }
    }

    /**
     * Returns one selector in query syntax, or an empty string if it is absent.
     *
     * @throws IllegalArgumentException if it is not understood, for example because it comes from a
     *     newer client
     */
    static String text(JsonNode attributes, String name) {
        JsonNode selector = attributes.path(name);
        String text = Json.text(selector, "rawSelector");
        boolean labels = name.equals(LABELS);
        if (!text.isEmpty()) {
            return labels
                    ? LabelSelector.parse(text).toString()
                    : ofFields(FieldSelector.parse(text).requirements());
        }
        JsonNode requirements = selector.path("requirements");
        return labels
                ? LabelSelector.of(Json.object().set("matchExpressions", requirements)).toString()
                : ofFields(
                        requirements.valueStream().map(SelectorAttributes::requirement).toList());
    }

    private static String ofFields(List<FieldSelector.Requirement> requirements) {
        return String.join(
                ",", requirements.stream().map(FieldSelector.Requirement::toString).toList());
    }

    private static FieldSelector.Requirement requirement(JsonNode requirement) {
        String operator = Json.text(requirement, "operator");
        JsonNode values = requirement.path("values");
        boolean negated = operator.equals("NotIn");
        if (!negated && !operator.equals("In") || values.size() != 1) {
            throw new IllegalArgumentException("a field has no " + operator + " " + values);
        }
        return new FieldSelector.Requirement(
                Json.text(requirement, "key"), negated, values.get(0).asString(""));
    }
}
