package dev.kaptan.agent.simulated;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The outcome of a simulated Pod, set by its {@value #ANNOTATION} annotation. By default, a Job's
 * Pod succeeds and any other Pod runs and becomes ready.
 */
enum SimulatedPodOutcome {
    READY,
    NEVER_STARTS,
    NEVER_READY,
    SUCCEEDS,
    FAILS;

    static final String ANNOTATION = "kaptan.dev/simulate";

    /** Returns the annotation value for this outcome. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the name of the outcome that a Pod requests, without validating it. */
    static String requestedBy(Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        var requested = annotations == null ? null : annotations.get(ANNOTATION);
        if (requested != null) {
            return requested;
        }
        boolean job =
                pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> owner.getKind().equals("Job"));
        return (job ? SUCCEEDS : READY).text();
    }

    /**
     * Parses an outcome name.
     *
     * @param text as returned by {@link #requestedBy}
     * @throws IllegalArgumentException if the name is unknown; the message lists the valid names
     */
    static SimulatedPodOutcome of(String text) {
        return Arrays.stream(values())
                .filter(each -> each.text().equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "%s: '%s' is none of %s"
                                        .formatted(
                                                ANNOTATION,
                                                text,
                                                Arrays.stream(values())
                                                        .map(SimulatedPodOutcome::text)
                                                        .collect(Collectors.joining(", ")))));
    }
}
