package dev.kaptan.api.engine.policy;

import dev.kaptan.api.engine.audit.AuditAnnotations;
import dev.kaptan.api.engine.match.Computation;
import dev.kaptan.api.engine.policy.Definition.Named;
import dev.kaptan.api.engine.policy.Policy.Validation;
import dev.kaptan.cel.value.CelException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One policy applied to one write with one object of parameters. For one thread. */
final class Evaluation {

    /** Characters; upstream's. */
    private static final int LONGEST_ANNOTATION = 10 * 1024;

    /**
     * Something that a policy objects to.
     *
     * @param reason as the validation gives it; empty where it gives none
     * @param index of the validation; 0 where it was none
     */
    record Objection(String message, String reason, int index) {
        Objection(String message) {
            this(message, "", 0);
        }
    }

    private final Policy policy;
    private final Computation computation;

    /**
     * @param values of the variables that all policies have
     */
    Evaluation(Policy policy, Map<String, Object> values) {
        this.policy = policy;
        this.computation = Variables.computation(policy.definition(), values);
    }

    /** What the policy objects to; nothing if its match conditions do not hold. */
    List<Objection> objections() {
        try {
            if (!policy.definition().conditions().hold(computation)) {
                return List.of();
            }
        } catch (CelException e) {
            return policy.definition().ignoresFailures()
                    ? List.of()
                    : List.of(new Objection(String.valueOf(e.getMessage())));
        }
        var objections = new ArrayList<Objection>();
        for (int index = 0; index < policy.validations().size(); index++) {
            apply(policy.validations().get(index), index, objections);
        }
        policy.auditAnnotations().forEach(each -> annotate(each, objections));
        return objections;
    }

    /** An expression that gives null or an empty text adds nothing. */
    private void annotate(Named annotation, List<Objection> objections) {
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
                        new Objection(
                                "audit annotation '%s' resulted in error: %s"
                                        .formatted(annotation.name(), e.getMessage())));
            }
        }
    }

    private void apply(Validation validation, int index, List<Objection> objections) {
        try {
            if (!Boolean.TRUE.equals(computation.evaluate(validation.program()))) {
                objections.add(new Objection(message(validation), validation.reason(), index));
            }
        } catch (CelException e) {
            if (!policy.definition().ignoresFailures()) {
                objections.add(
                        new Objection(Computation.failed(validation.expression(), e), "", index));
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
