package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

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

    private PodFailurePolicyValidation() {}

    /** Validates the Pod failure policy in a Job's spec. */
    static void validate(Field spec) {
        var containers = new HashSet<String>();
        for (String list : List.of("containers", "initContainers")) {
            spec.get("template", "spec", list)
                    .items()
                    .forEach(each -> containers.add(each.get("name").text()));
        }
        Field rules = spec.get("podFailurePolicy", "rules");
        rules.limitItems(MAX_RULES);
        for (Field rule : rules.items()) {
            Field action = rule.get("action");
            action.invalidIf(
                    action.is("FailIndex") && !spec.has("backoffLimitPerIndex"),
                    "requires the backoffLimitPerIndex to be set");
            requireOneOf(action, ACTIONS);
            validateRule(rule, containers);
        }
    }

    private static void validateRule(Field rule, Set<String> containers) {
        Field codes = rule.get("onExitCodes");
        Field conditions = rule.get("onPodConditions");
        if (codes.isSet() && !conditions.isEmpty()) {
            rule.invalidWithoutValue(
                    "specifying both OnExitCodes and OnPodConditions is not supported");
        } else if (!codes.isSet() && conditions.isEmpty()) {
            rule.invalidWithoutValue(
                    "specifying one of OnExitCodes and OnPodConditions is required");
        }
        if (codes.isSet()) {
            requireOneOf(codes.get("operator"), OPERATORS);
            Field container = codes.get("containerName");
            container.invalidIf(
                    container.isSet() && !containers.contains(container.text()),
                    "must be one of the container or initContainer names in the pod template");
            validateValues(codes.get("values"), codes.get("operator").is("In"));
        }
        for (Field condition : conditions.items()) {
            condition.get("type").check(NameValidation::qualifiedName);
            if (condition.has("status")) {
                requireOneOf(condition.get("status"), STATUSES);
            }
        }
    }

    private static void requireOneOf(Field field, List<String> supported) {
        if (field.isEmpty()) {
            field.required("valid values: [\"" + String.join("\" \"", supported) + "\"]");
        } else {
            field.requireOneOf(supported);
        }
    }

    private static void validateValues(Field values, boolean isIn) {
        if (values.isEmpty()) {
            values.invalidValue("null", "at least one value is required");
        }
        values.limitItems(MAX_VALUES);
        var seen = new HashSet<Long>();
        for (Field value : values.items()) {
            value.invalidIf(isIn && value.number() == 0, "must not be 0 for the In operator");
            if (!seen.add(value.number())) {
                value.duplicate();
            }
        }
        List<Long> codes = values.items().stream().map(Field::number).toList();
        values.invalidIf(!codes.equals(codes.stream().sorted().toList()), "must be ordered");
    }
}
