package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;

/** Validates tolerations, affinity and topology spread constraints as upstream does. */
final class PodSchedulingValidation {

    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

    private PodSchedulingValidation() {}

    static void validate(Field spec) {
        if (spec.has("preemptionPolicy")) {
            spec.get("preemptionPolicy").require();
        }
        spec.get("tolerations").items().forEach(PodSchedulingValidation::validateToleration);
        validateTopologySpread(spec.get("topologySpreadConstraints").items());
        var gates = new HashSet<String>();
        for (Field gate : spec.get("schedulingGates").items()) {
            Field name = gate.get("name").reportedAt(gate);
            name.check(NameValidation::qualifiedName);
            name.requireNew(gates);
        }
        MatchLabelKeys.terms(spec).forEach(MatchLabelKeys::validate);
        validateNodeAffinity(spec.get("affinity", "nodeAffinity"));
        validatePodAffinity(spec.get("affinity", "podAffinity"));
        validatePodAffinity(spec.get("affinity", "podAntiAffinity"));
    }

    static void validateToleration(Field toleration) {
        Field key = toleration.get("key");
        Field operator = toleration.get("operator").or("");
        key.checkIfNotEmpty(NameValidation::qualifiedName);
        if (operator.is("Lt")
                || operator.is("Gt")) { // Upstream lists them although their feature is disabled.
            operator.notSupported(operator.value(), List.of("Equal", "Exists", "Lt", "Gt"));
        }
        operator.invalidIf(
                key.isEmpty() && !operator.is("Exists"),
                "operator must be Exists when `key` is empty, which means \"match all values"
                        + " and all keys\"");
        Field effect = toleration.get("effect").or("");
        effect.invalidIf(
                toleration.has("tolerationSeconds") && !effect.is("NoExecute"),
                "effect must be 'NoExecute' when `tolerationSeconds` is set");
        Field value = toleration.get("value").reportedAt(operator);
        if (operator.is("Exists")) {
            value.invalidIf(!value.isEmpty(), "value must be empty when `operator` is 'Exists'");
        } else {
            value.check(NameValidation::labelValue);
        }
    }

    private static void validateConstraint(Field constraint) {
        constraint.get("maxSkew").requirePositive();
        constraint.get("topologyKey").require("can not be empty");
        Field otherwise = constraint.get("whenUnsatisfiable");
        Field fewest = constraint.get("minDomains");
        if (fewest.isSet()) {
            fewest.requirePositive();
            fewest.invalidIf(
                    !otherwise.is("DoNotSchedule"),
                    "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not "
                            + otherwise.text());
        }
        if (otherwise.isEmpty()) {
            otherwise.requireOneOf("DoNotSchedule", "ScheduleAnyway");
        }
        LabelSelectorValidation.validate(constraint.get("labelSelector"));
    }

    /**
     * Validates topology spread constraints. As upstream, reports the earlier of two duplicates.
     */
    private static void validateTopologySpread(List<Field> constraints) {
        var last = new HashMap<String, Field>();
        constraints.forEach(constraint -> last.put(pair(constraint), constraint));
        for (Field constraint : constraints) {
            validateConstraint(constraint);
            if (!constraint.equals(last.get(pair(constraint)))) {
                constraint.get("{topologyKey, whenUnsatisfiable}").or(pair(constraint)).duplicate();
            }
        }
    }

    private static String pair(Field constraint) {
        return "{%s, %s}"
                .formatted(
                        constraint.get("topologyKey").text(),
                        constraint.get("whenUnsatisfiable").text());
    }

    private static void validateNodeAffinity(Field affinity) {
        if (affinity.has(REQUIRED)) {
            NodeSelectorValidation.validateRequired(affinity.get(REQUIRED));
        }
        for (Field term : affinity.get(PREFERRED).items()) {
            validateWeight(term);
            NodeSelectorValidation.validatePreference(term.get("preference"));
        }
    }

    private static void validateWeight(Field term) {
        term.get("weight").requireBetween(1, 100, "must be in the range 1-100");
    }

    private static void validatePodAffinity(Field affinity) {
        affinity.get(REQUIRED).items().forEach(PodSchedulingValidation::validatePodAffinityTerm);
        for (Field term : affinity.get(PREFERRED).items()) {
            validateWeight(term);
            validatePodAffinityTerm(term.get("podAffinityTerm"));
        }
    }

    private static void validatePodAffinityTerm(Field term) {
        LabelSelectorValidation.validate(term.get("labelSelector"));
        LabelSelectorValidation.validate(term.get("namespaceSelector"));
        for (String namespace : term.get("namespaces").texts()) {
            term.get("namespace").check(namespace, NameValidation::dnsLabel);
        }
        term.get("topologyKey").checkRequired(NameValidation::qualifiedName, "can not be empty");
    }
}
