package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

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
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field binding) {
        StaticConfigurationNames.validate(binding);
        Field spec = binding.get("spec");
        AdmissionPolicyValidation.validateBinding(spec);
        if (mutating) {
            AdmissionPolicyValidation.validateMutatingOperations(spec.get("matchResources"));
        } else {
            validateActions(spec.get("validationActions"));
        }
    }

    private static void validateActions(Field actions) {
        var seen = new HashSet<String>();
        for (Field action : actions.items()) {
            action.requireOneOf(ACTIONS);
            action.requireNew(seen);
        }
        actions.require("at least one validation action is required");
        actions.invalidIf(
                seen.contains("Deny") && seen.contains("Warn"),
                "must not contain both Deny and Warn (repeating the same validation failure"
                        + " information in the API response and headers serves no purpose)");
    }

    @Override
    public List<String> warnings(ObjectNode binding, @Nullable ObjectNode old) {
        return StaticConfigurationNames.warnings(binding);
    }
}
