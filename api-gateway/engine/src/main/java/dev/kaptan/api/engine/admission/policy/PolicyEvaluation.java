package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.match.CelEvaluator;
import dev.kaptan.api.engine.admission.policy.CommonPolicyParts.NamedProgram;
import dev.kaptan.api.engine.admission.policy.ValidatingPolicy.Validation;
import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.cel.value.CelException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One policy applied to one write with one object of parameters. For one thread. */
final class PolicyEvaluation {

    /** Characters; upstream's. */
    private static final int LONGEST_ANNOTATION = 10 * 1024;

    /**
     * Something that a policy objects to.
     *
     * @param reason as the validation gives it; empty where it gives none
     * @param index of the validation; 0 where it was none
     */
    record ValidationFailure(String message, String reason, int index) {
        ValidationFailure(String message) {
            this(message, "", 0);
        }
    }

    private final ValidatingPolicy policy;
    private final CelEvaluator computation;

    /**
     * @param values of the variables that all policies have
     */
    PolicyEvaluation(ValidatingPolicy policy, Map<String, Object> values) {
        this.policy = policy;
        this.computation = LazyPolicyVariables.computation(policy.definition(), values);
    }

    /** What the policy objects to; nothing if its match conditions do not hold. */
    List<ValidationFailure> objections() {
        try {
            if (!policy.definition().conditions().hold(computation)) {
                return List.of();
            }
        } catch (CelException e) {
            return policy.definition().ignoresFailures()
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

    /** An expression that gives null or an empty text adds nothing. */
    private void annotate(NamedProgram annotation, List<ValidationFailure> objections) {
        try {
            if (computation.evaluate(annotation.program()) instanceof String value
                    && !value.isBlank()) {
                AuditAnnotations.add(
                        policy.definition().name() + "/" + annotation.name(),
                        value.substring(0, Math.min(value.length(), LONGEST_ANNOTATION)));
            }
        } catch (CelException e) {
            if (!policy.definition().ignoresFailures()) {
                objections.add(
                        new ValidationFailure(
                                "audit annotation '%s' resulted in error: %s"
                                        .formatted(annotation.name(), e.getMessage())));
            }
        }
    }

    private void apply(Validation validation, int index, List<ValidationFailure> objections) {
        try {
            if (!Boolean.TRUE.equals(computation.evaluate(validation.program()))) {
                objections.add(new ValidationFailure(message(validation), validation.reason(), index));
            }
        } catch (CelException e) {
            if (!policy.definition().ignoresFailures()) {
                objections.add(
                        new ValidationFailure(CelEvaluator.failed(validation.expression(), e), "", index));
            }
        }
    }

    private String message(Validation validation) {
        if (validation.said() == null) {
            return validation.messageOrDefault();
        }
        try {
            String said = String.valueOf(computation.evaluate(validation.said())).strip();
            return said.isEmpty() || said.contains("\n") ? validation.messageOrDefault() : said;
        } catch (CelException failed) {
            return validation.messageOrDefault();
        }
    }
}
