package dev.kaptan.api.engine.admission.podsecurity;

import dev.kaptan.api.model.status.Status.Cause;

import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * What is said to a write.
 *
 * @param refusal why it is forbidden; empty where it is not
 * @param invalid what is wrong with a Namespace's labels; empty where nothing is
 * @param auditAnnotations by upstream's names, without {@code pod-security.kubernetes.io/}
 */
public record PodSecurityVerdict(
        String refusal,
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
            String refusal, List<String> warnings, SequencedMap<String, String> annotations) {
        return new PodSecurityVerdict(refusal, List.of(), warnings, annotations);
    }
}
