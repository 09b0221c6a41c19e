package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.match.WriteMatcher;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * A ValidatingAdmissionPolicyBinding or MutatingAdmissionPolicyBinding.
 *
 * @param paramRef missing where the binding names no parameters
 * @param actions what a failed validation leads to; none for mutating policies
 */
record Binding(
        String name,
        String policyName,
        WriteMatcher match,
        JsonNode paramRef,
        Set<String> actions) {

    static Binding of(ObjectNode binding) {
        JsonNode spec = binding.path("spec");
        return new Binding(
                Meta.name(binding),
                Json.text(spec, "policyName"),
                WriteMatcher.ofPolicy(spec.path("matchResources")),
                spec.path("paramRef"),
                spec.path("validationActions")
                        .valueStream()
                        .map(action -> action.asString(""))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    boolean denies() {
        return actions.contains("Deny");
    }

    boolean warns() {
        return actions.contains("Warn");
    }

    boolean audits() {
        return actions.contains("Audit");
    }
}
