package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.meta.LabelSelectorValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;

/** Validates tolerations, affinity and topology spread constraints as upstream does. */
final class PodSchedulingValidation {

    private PodSchedulingValidation() {}

    static void validate(JsonNode spec, String path, FieldErrors errors) {
        List<ObjectNode> tolerations = Json.objectsAt(spec, "tolerations");
        for (int i = 0; i < tolerations.size(); i++) {
            validateToleration(tolerations.get(i), path + ".tolerations[" + i + "]", errors);
        }
        validateTopologySpread(
                Json.objectsAt(spec, "topologySpreadConstraints"),
                path + ".topologySpreadConstraints",
                errors);
        validateSchedulingGates(spec, path + ".schedulingGates", errors);
        MatchLabelKeys.terms(new Field(spec, path, errors)).forEach(MatchLabelKeys::validate);
        validateNodeAffinity(
                Json.at(spec, "affinity", "nodeAffinity"), path + ".affinity.nodeAffinity", errors);
        for (String kind : List.of("podAffinity", "podAntiAffinity")) {
            validatePodAffinity(
                    Json.at(spec, "affinity", kind), path + ".affinity." + kind, errors);
        }
    }

    static void validateToleration(ObjectNode toleration, String path, FieldErrors errors) {
        String key = toleration.path("key").asString("");
        String operator = toleration.path("operator").asString("");
        if (!key.isEmpty()) {
            errors.invalid(path + ".key", key, NameValidation.qualifiedName(key));
        } else if (!operator.equals("Exists")) {
            errors.invalid(
                    path + ".operator",
                    operator,
                    "operator must be Exists when `key` is empty, which means \"match all values"
                            + " and all keys\"");
        }
        boolean forSomeTime = toleration.has("tolerationSeconds");
        if (forSomeTime && !toleration.path("effect").asString("").equals("NoExecute")) {
            errors.invalid(
                    path + ".effect",
                    toleration.path("effect").asString(""),
                    "effect must be 'NoExecute' when `tolerationSeconds` is set");
        }
        String value = toleration.path("value").asString("");
        if (operator.equals("Exists") && !value.isEmpty()) {
            errors.invalid(
                    path + ".operator", value, "value must be empty when `operator` is 'Exists'");
        } else if (!operator.equals("Exists")) {
            errors.invalid(path + ".operator", value, NameValidation.labelValue(value));
        }
    }

    private static void validateTopologySpread(
            ObjectNode constraint, String path, FieldErrors errors) {
        long skew = constraint.path("maxSkew").asLong(0);
        if (skew <= 0) {
            errors.invalid(path + ".maxSkew", skew, "must be greater than zero");
        }
        if (constraint.path("topologyKey").asString("").isEmpty()) {
            errors.required(path + ".topologyKey", "can not be empty");
        }
        validateMinDomains(constraint, path + ".minDomains", errors);

        if (constraint.path("whenUnsatisfiable").asString("").isEmpty()) {
            errors.notSupported(
                    path + ".whenUnsatisfiable", "", List.of("DoNotSchedule", "ScheduleAnyway"));
        }
        LabelSelectorValidation.validate(
                constraint.path("labelSelector"), path + ".labelSelector", errors);
    }

    private static void validateMinDomains(ObjectNode constraint, String path, FieldErrors errors) {
        if (!constraint.has("minDomains")) {
            return;
        }
        long fewest = constraint.path("minDomains").asLong(0);
        if (fewest <= 0) {
            errors.invalid(path, fewest, "must be greater than zero");
        }
        String otherwise = constraint.path("whenUnsatisfiable").asString("");
        if (!otherwise.equals("DoNotSchedule")) {
            errors.invalid(
                    path,
                    fewest,
                    "can only use minDomains if whenUnsatisfiable=DoNotSchedule, not " + otherwise);
        }
    }

    /**
     * Validates topology spread constraints. As upstream, reports the earlier of two duplicates.
     */
    private static void validateTopologySpread(
            List<ObjectNode> constraints, String path, FieldErrors errors) {
        var last = new HashMap<String, Integer>();
        for (int i = 0; i < constraints.size(); i++) {
            last.put(pair(constraints.get(i)), i);
        }
        for (int i = 0; i < constraints.size(); i++) {
            String place = path + "[" + i + "]";
            validateTopologySpread(constraints.get(i), place, errors);
            String pair = pair(constraints.get(i));
            if (last.getOrDefault(pair, i) > i) {
                errors.duplicate(place + ".{topologyKey, whenUnsatisfiable}", pair);
            }
        }
    }

    private static String pair(ObjectNode constraint) {
        return "{%s, %s}"
                .formatted(
                        constraint.path("topologyKey").asString(""),
                        constraint.path("whenUnsatisfiable").asString(""));
    }

    private static void validateSchedulingGates(JsonNode spec, String path, FieldErrors errors) {
        var names = new HashSet<String>();
        List<ObjectNode> gates = Json.objectsAt(spec, "schedulingGates");
        for (int i = 0; i < gates.size(); i++) {
            String name = gates.get(i).path("name").asString("");
            errors.invalid(path + "[" + i + "]", name, NameValidation.qualifiedName(name));
            if (!names.add(name)) {
                errors.duplicate(path + "[" + i + "]", name);
            }
        }
    }

    private static void validateTopologyKey(JsonNode term, String path, FieldErrors errors) {
        String key = term.path("topologyKey").asString("");
        if (key.isEmpty()) {
            errors.required(path + ".topologyKey", "can not be empty");
        } else {
            errors.invalid(path + ".topologyKey", key, NameValidation.qualifiedName(key));
        }
    }

    private static void validateNodeAffinity(JsonNode affinity, String path, FieldErrors errors) {
        JsonNode required = affinity.path("requiredDuringSchedulingIgnoredDuringExecution");
        String terms = path + ".requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
        if (required.isObject() && required.path("nodeSelectorTerms").isEmpty()) {
            errors.required(terms, "must have at least one node selector term");
        }
        List<ObjectNode> stated = Json.objectsAt(required, "nodeSelectorTerms");
        for (int i = 0; i < stated.size(); i++) {
            NodeSelectorValidation.validateTerm(stated.get(i), terms + "[" + i + "]", errors);
        }
        List<ObjectNode> preferred =
                Json.objectsAt(affinity, "preferredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < preferred.size(); i++) {
            String place = path + ".preferredDuringSchedulingIgnoredDuringExecution[" + i + "]";
            validateWeight(preferred.get(i), place, errors);
            NodeSelectorValidation.validatePreference(
                    preferred.get(i).path("preference"), place + ".preference", errors);
        }
    }

    private static void validateWeight(JsonNode term, String path, FieldErrors errors) {
        long weight = term.path("weight").asLong(0);
        if (weight < 1 || weight > 100) {
            errors.invalid(path + ".weight", weight, "must be in the range 1-100");
        }
    }

    private static void validatePodAffinity(JsonNode affinity, String path, FieldErrors errors) {
        List<ObjectNode> required =
                Json.objectsAt(affinity, "requiredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < required.size(); i++) {
            validatePodAffinityTerm(
                    required.get(i),
                    path + ".requiredDuringSchedulingIgnoredDuringExecution[" + i + "]",
                    errors);
        }
        List<ObjectNode> preferred =
                Json.objectsAt(affinity, "preferredDuringSchedulingIgnoredDuringExecution");
        for (int i = 0; i < preferred.size(); i++) {
            String place = path + ".preferredDuringSchedulingIgnoredDuringExecution[" + i + "]";
            validateWeight(preferred.get(i), place, errors);
            validatePodAffinityTerm(
                    preferred.get(i).path("podAffinityTerm"), place + ".podAffinityTerm", errors);
        }
    }

    private static void validatePodAffinityTerm(JsonNode term, String path, FieldErrors errors) {
        for (String selector : List.of("labelSelector", "namespaceSelector")) {
            LabelSelectorValidation.validate(term.path(selector), path + "." + selector, errors);
        }
        for (JsonNode namespace : term.path("namespaces")) {
            String name = namespace.asString("");
            errors.invalid(path + ".namespace", name, NameValidation.dnsLabel(name));
        }
        validateTopologyKey(term, path, errors);
    }
}
