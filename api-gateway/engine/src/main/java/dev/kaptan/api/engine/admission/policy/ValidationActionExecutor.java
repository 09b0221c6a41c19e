package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.policy.ValidatingPolicyEvaluator.ValidationFailure;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.status.Status.Details;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Applies a binding's validation actions to failures: warn, audit, and deny on the first failure.
 *
 * @param audited collects the audit entries of all bindings
 */
record ValidationActionExecutor(
        AdmissionAttributes request, AdmissionPolicyBinding binding, ArrayNode audited) {

    /** Applies the binding's actions to a failure. Throws an ApiException for Deny. */
    void add(ValidationFailure validationFailure) {
        String source =
                "ValidatingAdmissionPolicy '%s' with binding '%s'"
                        .formatted(binding.policyName(), binding.name());
        if (binding.warns()) {
            request.warn("Validation failed for " + source + ": " + validationFailure.message());
        }
        if (binding.audits()) {
            ObjectNode failure = audited.addObject();
            failure.put("message", validationFailure.message())
                    .put("policy", binding.policyName())
                    .put("binding", binding.name())
                    .put("expressionIndex", validationFailure.index());
            binding.actions().stream().sorted().forEach(failure.putArray("validationActions")::add);
        }
        if (binding.denies()) {
            throw rejection(
                    source + " denied request: " + validationFailure.message(),
                    validationFailure.reason());
        }
    }

    private ApiException rejection(String message, String reason) {
        Status forbidden = request.forbidden(message).status();
        Details details = Objects.requireNonNull(forbidden.details());
        List<Cause> causes = new ArrayList<>(details.causes());
        causes.add(new Cause("", message, ""));
        return ApiException.of(
                new Status(
                        forbidden.status(),
                        forbidden.message(),
                        reason.isEmpty() ? "Invalid" : reason,
                        new Details(
                                details.name(),
                                details.group(),
                                details.kind(),
                                details.uid(),
                                causes,
                                0),
                        code(reason)));
    }

    private static int code(String reason) {
        return switch (reason) {
            case "Forbidden" -> 403;
            case "Unauthorized" -> 401;
            case "RequestEntityTooLarge" -> 413;
            default -> 422;
        };
    }
}
