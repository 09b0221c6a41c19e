package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;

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
    private static final String RESTART_ALL = "RestartAllContainers";

    private ContainerRestartRules() {}

    static void validate(Field container) {
        Field rules = container.get("restartPolicyRules");
        Field policy = container.get("restartPolicy");
        policy.requiredIf(
                !policy.isSet() && !rules.isEmpty(),
                "must specify restartPolicy when restart rules are used");
        policy.checkOneOf("Always", "Never", "OnFailure");
        rules.limitItems(MAX_RULES);
        rules.items().forEach(ContainerRestartRules::validateRule);
    }

    private static void validateRule(Field rule) {
        rule.get("action").requireOneOf("Restart", RESTART_ALL);
        Field codes = rule.get("exitCodes");
        if (codes.isSet()) {
            codes.get("operator").requireOneOf("In", "NotIn");
            codes.get("values").limitItems(MAX_EXIT_CODES);
        } else {
            codes.required("must be specified");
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
