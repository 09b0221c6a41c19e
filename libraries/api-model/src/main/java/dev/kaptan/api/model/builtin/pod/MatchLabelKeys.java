package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Handles {@code matchLabelKeys} and {@code mismatchLabelKeys} of affinity terms and spread
 * constraints (KEP-3633, KEP-3243).
 */
final class MatchLabelKeys {
    private MatchLabelKeys() {}

    /** Returns all Pod affinity terms and topology spread constraints of a spec. */
    static List<Field> terms(Field spec) {
        var terms = new ArrayList<>(spec.get("topologySpreadConstraints").items());
        for (String kind :
                spec.get("affinity").isSet()
                        ? List.of("podAffinity", "podAntiAffinity")
                        : List.<String>of()) {
            Field affinity = spec.get("affinity", kind);
            terms.addAll(affinity.get("requiredDuringSchedulingIgnoredDuringExecution").items());
            affinity.get("preferredDuringSchedulingIgnoredDuringExecution")
                    .items()
                    .forEach(weighted -> terms.add(weighted.get("podAffinityTerm")));
        }
        return terms;
    }

    /**
     * Adds an expression to each selector of a new Pod for every key that the Pod has a label for.
     */
    static void mergeIntoSelectors(Field pod) {
        JsonNode labels = pod.get("metadata", "labels").value();
        for (Field term : terms(pod.get("spec"))) {
            if (term.get("labelSelector").value() instanceof ObjectNode selector) {
                merge(term.get("matchLabelKeys"), "In", labels, selector);
                merge(term.get("mismatchLabelKeys"), "NotIn", labels, selector);
            }
        }
    }

    private static void merge(Field keys, String operator, JsonNode labels, ObjectNode selector) {
        keys.texts().stream()
                .filter(labels::has)
                .forEach(key ->
                        selector.withArrayProperty("matchExpressions")
                                .addObject()
                                .put("key", key)
                                .put("operator", operator)
                                .putArray("values")
                                .add(labels.get(key)));
    }

    static void validate(Field term) {
        for (Field keys : List.of(term.get("matchLabelKeys"), term.get("mismatchLabelKeys"))) {
            if (!term.get("labelSelector").isSet()) {
                keys.forbidIfSet("must not be specified when labelSelector is not set");
            }
            keys.items().forEach(key -> key.check(NameValidation::qualifiedName));
        }
        List<String> matched = Json.strings(term.get("matchLabelKeys").value());
        Set<String> mismatched = Set.copyOf(Json.strings(term.get("mismatchLabelKeys").value()));
        term.get("matchLabelKeys")
                .items()
                .forEach(key ->
                        key.invalidIf(
                                mismatched.contains(key.text()),
                                "exists in both matchLabelKeys and mismatchLabelKeys"));
        // The merge has added each key once, so only a second use is a conflict.
        var selected = new HashSet<>(term.get("labelSelector", "matchLabels").keys());
        for (Field expression : term.get("labelSelector", "matchExpressions").items()) {
            Field key = expression.get("key");
            if (!selected.add(key.text()) && matched.contains(key.text())) {
                key.reportedAt(term.item(matched.lastIndexOf(key.text())).path())
                        .invalid("exists in both matchLabelKeys and labelSelector");
            }
        }
    }
}
