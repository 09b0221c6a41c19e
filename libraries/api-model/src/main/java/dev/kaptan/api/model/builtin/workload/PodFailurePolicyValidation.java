package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates a Job's Pod failure policy as upstream does (KEP-3329). */
final class PodFailurePolicyValidation {

    private static final int MAX_RULES = 20;
    private static final int MAX_VALUES = 255;
    private static final List<String> ACTIONS = List.of("Count", "FailIndex", "FailJob", "Ignore");
    private static final List<String> OPERATORS = List.of("In", "NotIn");
    private static final List<String> STATUSES = List.of("False", "True", "Unknown");

    private final Set<String> containers;
    private final FieldErrors errors;

    private PodFailurePolicyValidation(Set<String> containers, FieldErrors errors) {
        this.containers = containers;
        this.errors = errors;
    }

    /** Validates the Pod failure policy in a Job's spec, which is at the given field path. */
    static void validate(JsonNode spec, String path, FieldErrors errors) {
        JsonNode pod = Json.at(spec, "template", "spec");
        var names = new HashSet<String>();
        for (String list : List.of("containers", "initContainers")) {
            Json.objectsAt(pod, list).forEach(each -> names.add(each.path("name").asString("")));
        }
        var policy = new PodFailurePolicyValidation(names, errors);
        List<ObjectNode> rules = Json.objectsAt(spec, "podFailurePolicy", "rules");
        if (rules.size() > MAX_RULES) {
            errors.tooMany(path + ".podFailurePolicy.rules", rules.size(), MAX_RULES);
        }
        for (int i = 0; i < rules.size(); i++) {
            String place = path + ".podFailurePolicy.rules[" + i + "]";
            if (rules.get(i).path("action").asString("").equals("FailIndex")
                    && !spec.has("backoffLimitPerIndex")) {
                errors.invalid(
                        place + ".action",
                        "FailIndex",
                        "requires the backoffLimitPerIndex to be set");
            }
            policy.validateRule(rules.get(i), place);
        }
    }

    private void validateRule(ObjectNode rule, String path) {
        requireOneOf(rule.path("action"), ACTIONS, path + ".action");
        boolean codes = rule.path("onExitCodes").isObject();
        List<ObjectNode> conditions = Json.objectsAt(rule, "onPodConditions");
        if (codes && !conditions.isEmpty()) {
            errors.invalidWithoutValue(
                    path, "specifying both OnExitCodes and OnPodConditions is not supported");
        } else if (!codes && conditions.isEmpty()) {
            errors.invalidWithoutValue(
                    path, "specifying one of OnExitCodes and OnPodConditions is required");
        }
        if (codes) {
            validateExitCodes(rule.path("onExitCodes"), path + ".onExitCodes");
        }
        for (int i = 0; i < conditions.size(); i++) {
            String place = path + ".onPodConditions[" + i + "]";
            String type = conditions.get(i).path("type").asString("");
            errors.invalid(place + ".type", type, NameValidation.qualifiedName(type));
            if (conditions.get(i).has("status")) {
                requireOneOf(conditions.get(i).path("status"), STATUSES, place + ".status");
            }
        }
    }

    private void requireOneOf(JsonNode value, List<String> supported, String path) {
        String text = value.asString("");
        if (text.isEmpty()) {
            errors.required(path, "valid values: [\"" + String.join("\" \"", supported) + "\"]");
        } else if (!supported.contains(text)) {
            errors.notSupported(path, text, supported);
        }
    }

    private void validateExitCodes(JsonNode codes, String path) {
        requireOneOf(codes.path("operator"), OPERATORS, path + ".operator");
        String container = codes.path("containerName").asString("");
        if (codes.has("containerName") && !containers.contains(container)) {
            errors.invalid(
                    path + ".containerName",
                    container,
                    "must be one of the container or initContainer names in the pod template");
        }
        validateValues(codes, path + ".values");
    }

    private void validateValues(JsonNode codes, String path) {
        JsonNode values = codes.path("values");
        if (values.isEmpty()) {
            errors.invalidValue(path, "null", "at least one value is required");
        } else if (values.size() > MAX_VALUES) {
            errors.tooMany(path, values.size(), MAX_VALUES);
        }
        boolean in = codes.path("operator").asString("").equals("In");
        boolean ordered = true;
        var seen = new HashSet<Long>();
        for (int i = 0; i < values.size(); i++) {
            long value = values.get(i).asLong(0);
            if (in && value == 0) {
                errors.invalid(path + "[" + i + "]", value, "must not be 0 for the In operator");
            }
            if (!seen.add(value)) {
                errors.duplicateValue(path + "[" + i + "]", value);
            }
            ordered &= i == 0 || values.get(i - 1).asLong(0) <= value;
        }
        if (!ordered) {
            errors.invalidValue(path, values, "must be ordered");
        }
    }
}
