package dev.kaptan.api.engine.podsecurity;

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
public record Verdict(
        String refusal,
        List<Cause> invalid,
        List<String> warnings,
        Map<String, String> auditAnnotations) {

    static final Verdict ALLOWED = allowed(List.of());

    public Verdict {
        invalid = List.copyOf(invalid);
        warnings = List.copyOf(warnings);
        auditAnnotations = Map.copyOf(auditAnnotations);
    }

    static Verdict allowed(List<String> warnings) {
        return new Verdict("", List.of(), warnings, Map.of());
    }

    static Verdict invalid(List<Cause> causes) {
        return new Verdict("", causes, List.of(), Map.of());
    }

    static Verdict annotated(String key, String value) {
        return new Verdict("", List.of(), List.of(), Map.of(key, value));
    }

    static Verdict of(
            String refusal, List<String> warnings, SequencedMap<String, String> annotations) {
        return new Verdict(refusal, List.of(), warnings, annotations);
    }
}
