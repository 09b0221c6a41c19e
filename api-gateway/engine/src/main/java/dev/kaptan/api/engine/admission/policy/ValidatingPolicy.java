package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.cel.program.CelProgram;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A ValidatingAdmissionPolicy with its programs. */
record ValidatingPolicy(CommonPolicyParts definition, List<Validation> validations, List<NamedProgram> auditAnnotations) {

    /**
     * @param program null where the expression does not compile
     * @param said the program of the message, where there is one
     * @param reason of the refusal; empty for {@code Invalid}
     */
    record Validation(
            String expression,
            @Nullable CelProgram program,
            String message,
            @Nullable CelProgram said,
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
