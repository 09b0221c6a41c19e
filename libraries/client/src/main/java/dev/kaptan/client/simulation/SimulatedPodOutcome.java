package dev.kaptan.client.simulation;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * What becomes of a simulated Pod: the value of its annotation {@value #ANNOTATION}. Without one a
 * Pod of a Job succeeds, and every other runs and is ready.
 */
public enum SimulatedPodOutcome {
    READY,
    NEVER_STARTS,
    NEVER_READY,
    SUCCEEDS,
    FAILS;

    public static final String ANNOTATION = "kaptan.dev/simulate";

    /** As users write it. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The text of the outcome that a Pod asks for, be there such a one or not. */
    public static String wanted(Pod pod) {
        var annotations = pod.getMetadata().getAnnotations();
        var asked = annotations == null ? null : annotations.get(ANNOTATION);
        if (asked != null) {
            return asked;
        }
        boolean job =
                pod.getMetadata().getOwnerReferences().stream()
                        .anyMatch(owner -> owner.getKind().equals("Job"));
        return (job ? SUCCEEDS : READY).text();
    }

    /**
     * @param text as {@link #wanted} tells it
     * @throws IllegalArgumentException for one that is not known; names those that are
     */
    public static SimulatedPodOutcome of(String text) {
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
