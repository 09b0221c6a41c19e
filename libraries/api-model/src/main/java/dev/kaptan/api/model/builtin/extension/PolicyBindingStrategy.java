package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;

/** The strategy for the bindings of validating and mutating admission policies. */
public final class PolicyBindingStrategy extends GenerationStrategy {

    private static final List<String> ACTIONS = List.of("Audit", "Deny", "Warn");

    private final boolean mutating;

    public PolicyBindingStrategy(boolean mutating) {
        this.mutating = mutating;
    }

    @Override
    public List<Cause> validateCreate(ObjectNode binding) {
        var errors = new FieldErrors();
        JsonNode spec = binding.path("spec");
        AdmissionPolicyValidation.validateBinding(spec, errors);
        if (mutating) {
            AdmissionPolicyValidation.validateMutatingOperations(
                    spec.path("matchResources"), "spec.matchResources", errors);
        } else {
            validateActions(spec.path("validationActions"), errors);
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode binding, ObjectNode old) {
        return validateCreate(binding);
    }

    private static void validateActions(JsonNode actions, FieldErrors errors) {
        String path = "spec.validationActions";
        var seen = new HashSet<String>();
        for (int i = 0; i < actions.size(); i++) {
            String action = actions.get(i).asString("");
            if (!ACTIONS.contains(action)) {
                errors.notSupported(path + "[" + i + "]", action, ACTIONS);
            }
            if (!seen.add(action)) {
                errors.duplicate(path + "[" + i + "]", action);
            }
        }
        if (seen.isEmpty()) {
            errors.required(path, "at least one validation action is required");
        } else if (seen.contains("Deny") && seen.contains("Warn")) {
            errors.invalidValue(
                    path,
                    actions,
                    "must not contain both Deny and Warn (repeating the same validation failure"
                            + " information in the API response and headers serves no purpose)");
        }
    }
}
