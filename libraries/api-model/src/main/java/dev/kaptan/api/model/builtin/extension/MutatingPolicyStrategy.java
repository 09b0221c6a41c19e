package dev.kaptan.api.model.builtin.extension;

import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for MutatingAdmissionPolicies. CEL expressions are validated elsewhere, when they
 * are compiled.
 */
public final class MutatingPolicyStrategy extends GenerationStrategy {

    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field policy) {
        StaticConfigurationNames.validate(policy);
        Field spec = policy.get("spec");
        AdmissionPolicyValidation.validatePolicy(spec);
        AdmissionPolicyValidation.validateMutatingOperations(spec.get("matchConstraints"));
        spec.get("mutations").require("mutations must contain at least one item");
        spec.get("mutations").items().forEach(MutatingPolicyStrategy::validateMutation);
        spec.get("reinvocationPolicy").require();
    }

    private static void validateMutation(Field mutation) {
        switch (mutation.get("patchType").text()) {
            case "JSONPatch" -> requireOnly("jsonPatch", "applyConfiguration", mutation);
            case "ApplyConfiguration" -> requireOnly("applyConfiguration", "jsonPatch", mutation);
            default -> {
                // Schema validation rejects any other patchType.
            }
        }
    }

    private static void requireOnly(String required, String other, Field mutation) {
        String type = mutation.get("patchType").text();
        mutation.get(required)
                .requiredIf(!mutation.has(required), "must be specified when patchType is " + type);
        if (mutation.has(other)) {
            mutation.get(other)
                    .invalid("{" + other + "}", "must not be specified when patchType is " + type);
        }
    }

    @Override
    public List<String> warnings(ObjectNode policy, @Nullable ObjectNode old) {
        return StaticConfigurationNames.warnings(policy);
    }
}
