package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.policy.Definition.Named;
import dev.kaptan.cel.program.Program;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** A ValidatingAdmissionPolicy with its programs. */
record Policy(Definition definition, List<Validation> validations, List<Named> auditAnnotations) {

    /**
     * @param program null where the expression does not compile
     * @param said the program of the message, where there is one
     * @param reason of the refusal; empty for {@code Invalid}
     */
    record Validation(
            String expression,
            @Nullable Program program,
            String message,
            @Nullable Program said,
            String reason) {

        String messageOrDefault() {
            return message.isBlank() ? "failed expression: " + expression.strip() : message.strip();
        }
    }

    Policy {
        validations = List.copyOf(validations);
        auditAnnotations = List.copyOf(auditAnnotations);
    }
}
