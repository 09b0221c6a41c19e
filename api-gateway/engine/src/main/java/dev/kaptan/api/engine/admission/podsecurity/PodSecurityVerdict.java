package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.status.Status.Cause;

import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The result of a Pod Security evaluation.
 *
 * @param rejection why the write is forbidden; empty if it is allowed
 * @param invalid the errors in a Namespace's labels; empty if there are none
 * @param auditAnnotations keyed by upstream's names, without the {@code
 *     pod-security.kubernetes.io/} prefix
 */
public record PodSecurityVerdict(
        String rejection,
        List<Cause> invalid,
        List<String> warnings,
        Map<String, String> auditAnnotations) {

    static final PodSecurityVerdict ALLOWED = allowed(List.of());

    public PodSecurityVerdict {
        invalid = List.copyOf(invalid);
        warnings = List.copyOf(warnings);
        auditAnnotations = Map.copyOf(auditAnnotations);
    }

    static PodSecurityVerdict allowed(List<String> warnings) {
        return new PodSecurityVerdict("", List.of(), warnings, Map.of());
    }

    static PodSecurityVerdict invalid(List<Cause> causes) {
        return new PodSecurityVerdict("", causes, List.of(), Map.of());
    }

    static PodSecurityVerdict annotated(String key, String value) {
        return new PodSecurityVerdict("", List.of(), List.of(), Map.of(key, value));
    }

    static PodSecurityVerdict of(
            String rejection, List<String> warnings, SequencedMap<String, String> annotations) {
        return new PodSecurityVerdict(rejection, List.of(), warnings, annotations);
    }
}
