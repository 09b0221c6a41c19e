package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.FieldErrors;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * Validates and evaluates container restart policies and the restart rules that override them
 * (KEP-5307, KEP-5532).
 */
final class ContainerRestartRules {
    private static final int MAX_RULES = 20;
    private static final int MAX_EXIT_CODES = 255;
    private static final List<String> POLICIES = List.of("Always", "Never", "OnFailure");
    private static final String RESTART_ALL = "RestartAllContainers";
    private static final List<String> ACTIONS = List.of("Restart", RESTART_ALL);
    private static final List<String> OPERATORS = List.of("In", "NotIn");

    private ContainerRestartRules() {}

    static void validate(ObjectNode container, String path, FieldErrors errors) {
        List<ObjectNode> rules = Json.objectsAt(container, "restartPolicyRules");
        JsonNode policy = container.path("restartPolicy");
        if (policy.isMissingNode() && !rules.isEmpty()) {
            errors.required(
                    path + ".restartPolicy",
                    "must specify restartPolicy when restart rules are used");
        }
        if (!policy.isMissingNode() && !POLICIES.contains(policy.asString(""))) {
            errors.notSupported(path + ".restartPolicy", policy.asString(""), POLICIES);
        }
        if (rules.size() > MAX_RULES) {
            errors.tooMany(path + ".restartPolicyRules", rules.size(), MAX_RULES);
        }
        for (int i = 0; i < rules.size(); i++) {
            validateRule(rules.get(i), path + ".restartPolicyRules[" + i + "]", errors);
        }
    }

    private static void validateRule(ObjectNode rule, String path, FieldErrors errors) {
        String action = rule.path("action").asString("");
        if (!ACTIONS.contains(action)) {
            errors.notSupported(path + ".action", action, ACTIONS);
        }
        JsonNode codes = rule.path("exitCodes");
        if (!codes.isObject()) {
            errors.required(path + ".exitCodes", "must be specified");
            return;
        }
        String operator = codes.path("operator").asString("");
        if (!OPERATORS.contains(operator)) {
            errors.notSupported(path + ".exitCodes.operator", operator, OPERATORS);
        }
        if (codes.path("values").size() > MAX_EXIT_CODES) {
            errors.tooMany(path + ".exitCodes.values", codes.path("values").size(), MAX_EXIT_CODES);
        }
    }

    /** Returns whether the exit of one container can restart all containers of the Pod. */
    static boolean mayRestartAll(JsonNode spec) {
        return List.of("containers", "initContainers").stream()
                .flatMap(list -> Json.objectsAt(spec, list).stream())
                .flatMap(container -> Json.objectsAt(container, "restartPolicyRules").stream())
                .anyMatch(rule -> rule.path("action").asString("").equals(RESTART_ALL));
    }

    /**
     * Returns whether a container restarts after exiting with this code.
     *
     * @param podPolicy used if the container has no restart policy
     */
    static boolean restartsAfter(JsonNode container, String podPolicy, int exitCode) {
        for (ObjectNode rule : Json.objectsAt(container, "restartPolicyRules")) {
            if (matches(rule.path("exitCodes"), exitCode)) {
                return true;
            }
        }
        return switch (container.path("restartPolicy").asString(podPolicy)) {
            case "Never" -> false;
            case "OnFailure" -> exitCode != 0;
            default -> true;
        };
    }

    private static boolean matches(JsonNode codes, int exitCode) {
        boolean listed = false;
        for (JsonNode code : codes.path("values")) {
            listed |= code.asInt() == exitCode;
        }
        return switch (codes.path("operator").asString("")) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            default -> false;
        };
    }
}
