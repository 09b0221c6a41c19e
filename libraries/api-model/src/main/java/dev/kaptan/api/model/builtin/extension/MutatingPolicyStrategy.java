package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for MutatingAdmissionPolicies. CEL expressions are validated elsewhere, when they
 * are compiled.
 */
public final class MutatingPolicyStrategy extends GenerationStrategy {

    @Override
    public List<Cause> validateCreate(ObjectNode policy) {
        var errors = new FieldErrors();
        JsonNode spec = policy.path("spec");
        AdmissionPolicyValidation.validatePolicy(spec, errors);
        AdmissionPolicyValidation.validateMutatingOperations(
                spec.path("matchConstraints"), "spec.matchConstraints", errors);
        List<ObjectNode> mutations = Json.objectsAt(spec, "mutations");
        if (mutations.isEmpty()) {
            errors.required("spec.mutations", "mutations must contain at least one item");
        }
        for (int i = 0; i < mutations.size(); i++) {
            validateMutation(mutations.get(i), "spec.mutations[" + i + "].", errors);
        }
        if (Json.text(spec, "reinvocationPolicy").isEmpty()) {
            errors.required("spec.reinvocationPolicy");
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode policy, ObjectNode old) {
        return validateCreate(policy);
    }

    private static void validateMutation(ObjectNode mutation, String path, FieldErrors errors) {
        String type = Json.text(mutation, "patchType");
        switch (type) {
            case "JSONPatch" ->
                    requireOnly("jsonPatch", "applyConfiguration", mutation, path, errors);
            case "ApplyConfiguration" ->
                    requireOnly("applyConfiguration", "jsonPatch", mutation, path, errors);
            default -> {
                // Schema validation rejects any other patchType.
            }
        }
    }

    private static void requireOnly(
            String required, String other, ObjectNode mutation, String path, FieldErrors errors) {
        String type = Json.text(mutation, "patchType");
        if (!mutation.path(required).isObject()) {
            errors.required(path + required, "must be specified when patchType is " + type);
        }
        if (mutation.path(other).isObject()) {
            errors.invalid(
                    path + other,
                    "{" + other + "}",
                    "must not be specified when patchType is " + type);
        }
    }
}
