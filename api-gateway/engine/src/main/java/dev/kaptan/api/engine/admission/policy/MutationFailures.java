package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.status.Status.Details;
import dev.kaptan.cel.value.CelException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Collects the errors of mutating policies with {@code failurePolicy: Fail}, which reject the
 * write.
 */
final class MutationFailures {

    private final AdmissionAttributes request;
    private final List<Cause> causes = new ArrayList<>();
    private String reason = "";

    MutationFailures(AdmissionAttributes request) {
        this.request = request;
    }

    /** Records an expression that failed to evaluate, or whose result could not be applied. */
    void add(CommonPolicyParts policy, AdmissionPolicyBinding binding, CelException failure) {
        String source = "policy '%s' with binding '%s'".formatted(policy.name(), binding.name());
        add(policy, source, "Invalid", String.valueOf(failure.getMessage()));
    }

    /** Records that a policy's parameter objects could not be found. */
    void add(
            CommonPolicyParts policy,
            AdmissionPolicyBinding binding,
            PolicyParamResolver.ParamsNotFoundException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure.causedByPolicy()) {
            add(policy, "policy \"" + policy.name() + "\"", "", message);
        } else {
            String source =
                    "policy '%s' with binding '%s'".formatted(policy.name(), binding.name());
            add(policy, source, "", "failed to configure binding: " + message);
        }
    }

    private void add(CommonPolicyParts policy, String source, String why, String message) {
        if (policy.ignoresFailures()) {
            return;
        }
        if (causes.isEmpty()) {
            reason = why;
        }
        causes.add(new Cause("", source + " denied request: " + message, ""));
    }

    /** If any failure was recorded, rejects the write with the first failure's message. */
    void throwIfAny() {
        if (causes.isEmpty()) {
            return;
        }
        Status forbidden = request.forbidden("").status();
        Details details = Objects.requireNonNull(forbidden.details());
        throw ApiException.of(
                new Status(
                        forbidden.status(),
                        causes.getFirst().message(),
                        reason.isEmpty() ? forbidden.reason() : reason,
                        new Details(details.name(), details.group(), details.kind(), "", causes, 0),
                        forbidden.code()));
    }
}
