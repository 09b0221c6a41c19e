package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A compiled ValidatingAdmissionPolicy. */
record ValidatingPolicy(
        CommonPolicyParts policyParts,
        List<Validation> validations,
        List<NamedProgram> auditAnnotations) {

    /**
     * One validation.
     *
     * @param program null if the expression does not compile
     * @param messageProgram the compiled messageExpression, if any
     * @param reason the rejection reason; empty for {@code Invalid}
     */
    record Validation(
            String expression,
            @Nullable CelProgram program,
            String message,
            @Nullable CelProgram messageProgram,
            String reason) {

        String messageOrDefault() {
            return message.isBlank() ? "failed expression: " + expression.strip() : message.strip();
        }
    }

    ValidatingPolicy {
        validations = List.copyOf(validations);
        auditAnnotations = List.copyOf(auditAnnotations);
    }
}
