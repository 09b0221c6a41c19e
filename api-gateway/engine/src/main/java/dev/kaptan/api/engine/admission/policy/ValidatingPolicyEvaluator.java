package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.engine.admission.policy.ValidatingPolicy.Validation;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.cel.value.CelException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Evaluates one validating policy against one request and one parameter object. Not thread-safe.
 */
final class ValidatingPolicyEvaluator {

    /** The maximum length of an audit annotation value in characters, as in upstream. */
    private static final int MAX_ANNOTATION_LENGTH = 10 * 1024;

    /**
     * A failed validation or evaluation error.
     *
     * @param reason the validation's reason; empty if it has none
     * @param index the validation's index; 0 if the failure is not from a validation
     */
    record ValidationFailure(String message, String reason, int index) {
        ValidationFailure(String message) {
            this(message, "", 0);
        }
    }

    private final ValidatingPolicy policy;
    private final CelEvaluator celEvaluator;

    /** Creates an evaluator. {@code values} holds the CEL variables common to all policies. */
    ValidatingPolicyEvaluator(ValidatingPolicy policy, Map<String, Object> values) {
        this.policy = policy;
        this.celEvaluator = LazyPolicyVariables.computation(policy.policyParts(), values);
    }

    /** Returns the policy's failures; none if its match conditions are false. */
    List<ValidationFailure> failures() {
        try {
            if (!policy.policyParts().conditions().allMatch(celEvaluator)) {
                return List.of();
            }
        } catch (CelException e) {
            return policy.policyParts().ignoresFailures()
                    ? List.of()
                    : List.of(new ValidationFailure(String.valueOf(e.getMessage())));
        }
        var objections = new ArrayList<ValidationFailure>();
        for (int index = 0; index < policy.validations().size(); index++) {
            apply(policy.validations().get(index), index, objections);
        }
        policy.auditAnnotations().forEach(each -> annotate(each, objections));
        return objections;
    }

    /** Adds an audit annotation, unless its expression evaluates to null or a blank string. */
    private void annotate(NamedProgram annotation, List<ValidationFailure> objections) {
        try {
            if (celEvaluator.evaluate(annotation.program()) instanceof String value
                    && !value.isBlank()) {
                AuditAnnotations.add(
                        policy.policyParts().name() + "/" + annotation.name(),
                        value.substring(0, Math.min(value.length(), MAX_ANNOTATION_LENGTH)));
            }
        } catch (CelException e) {
            if (!policy.policyParts().ignoresFailures()) {
                objections.add(
                        new ValidationFailure(
                                "audit annotation '%s' resulted in error: %s"
                                        .formatted(annotation.name(), e.getMessage())));
            }
        }
    }

    private void apply(Validation validation, int index, List<ValidationFailure> objections) {
        try {
            if (!Boolean.TRUE.equals(celEvaluator.evaluate(validation.program()))) {
                objections.add(
                        new ValidationFailure(message(validation), validation.reason(), index));
            }
        } catch (CelException e) {
            if (!policy.policyParts().ignoresFailures()) {
                objections.add(
                        new ValidationFailure(
                                CelEvaluator.errorMessage(validation.expression(), e), "", index));
            }
        }
    }

    private String message(Validation validation) {
        if (validation.messageProgram() == null) {
            return validation.messageOrDefault();
        }
        try {
            String message =
                    String.valueOf(celEvaluator.evaluate(validation.messageProgram())).strip();
            return message.isEmpty() || message.contains("\n")
                    ? validation.messageOrDefault()
                    : message;
        } catch (CelException failed) {
            return validation.messageOrDefault();
        }
    }
}
