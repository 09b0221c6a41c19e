package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.AdmissionRuleMatcher;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * A ValidatingAdmissionPolicyBinding or MutatingAdmissionPolicyBinding.
 *
 * @param paramRef {@code MissingNode} if the binding has no parameters
 * @param actions the actions on a failed validation; empty for mutating policies
 */
record AdmissionPolicyBinding(
        String name,
        String policyName,
        AdmissionRuleMatcher match,
        JsonNode paramRef,
        Set<String> actions) {

    static AdmissionPolicyBinding of(ObjectNode binding) {
        JsonNode spec = binding.path("spec");
        return new AdmissionPolicyBinding(
                MetadataFields.name(binding),
                Json.text(spec, "policyName"),
                AdmissionRuleMatcher.ofPolicy(spec.path("matchResources")),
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
