package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** MutatingAdmissionPolicies; expressions are checked where they compile. */
public final class MutatingPolicyStrategy extends GenerationStrategy {

    @Override
    public List<Cause> validateCreate(ObjectNode policy) {
        var errors = new FieldErrors();
        JsonNode spec = policy.path("spec");
        AdmissionPolicyValidation.policy(spec, errors);
        AdmissionPolicyValidation.mutable(spec.path("matchConstraints"), "spec.matchConstraints", errors);
        List<ObjectNode> mutations = Json.objectsAt(spec, "mutations");
        if (mutations.isEmpty()) {
            errors.required("spec.mutations", "mutations must contain at least one item");
        }
        for (int i = 0; i < mutations.size(); i++) {
            mutation(mutations.get(i), "spec.mutations[" + i + "].", errors);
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

    private static void mutation(ObjectNode mutation, String path, FieldErrors errors) {
        String type = Json.text(mutation, "patchType");
        switch (type) {
            case "JSONPatch" -> one("jsonPatch", "applyConfiguration", mutation, path, errors);
            case "ApplyConfiguration" ->
                    one("applyConfiguration", "jsonPatch", mutation, path, errors);
            default -> {
                // The declaration of the kind refuses others.
            }
        }
    }

    private static void one(
            String wanted, String other, ObjectNode mutation, String path, FieldErrors errors) {
        String type = Json.text(mutation, "patchType");
        if (!mutation.path(wanted).isObject()) {
            errors.required(path + wanted, "must be specified when patchType is " + type);
        }
        if (mutation.path(other).isObject()) {
            errors.invalid(
                    path + other,
                    "{" + other + "}",
                    "must not be specified when patchType is " + type);
        }
    }
}
