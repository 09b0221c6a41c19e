package dev.kaptan.api.engine.admission.policy;

import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.status.Status.Details;
import dev.kaptan.cel.value.CelException;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Failures of mutating policies that do not ignore them; together they refuse the write. */
final class MutationFailures {

    private final AdmissionRequest request;
    private final List<Cause> causes = new ArrayList<>();
    private String reason = "";

    MutationFailures(AdmissionRequest request) {
        this.request = request;
    }

    /** An expression has no value, or one that cannot be carried out. */
    void add(CommonPolicyParts policy, AdmissionPolicyBinding binding, CelException failure) {
        String source = "policy '%s' with binding '%s'".formatted(policy.name(), binding.name());
        add(policy, source, "Invalid", String.valueOf(failure.getMessage()));
    }

    /** There are no parameters. */
    void add(CommonPolicyParts policy, AdmissionPolicyBinding binding, PolicyParamResolver.ParamsNotFoundException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure.ofPolicy()) {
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

    /**
     * @throws ApiException in the words of the first failure, if there are any
     */
    void end() {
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
