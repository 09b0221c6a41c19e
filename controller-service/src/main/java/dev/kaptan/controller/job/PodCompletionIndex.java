package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;

/** Reads the completion index and the previous failure counts from a Pod of an indexed Job. */
final class PodCompletionIndex {
    static final int NONE = -1;
    static final String KEY = "batch.kubernetes.io/job-completion-index";
    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";

    private PodCompletionIndex() {}

    /** Returns the Pod's completion index, or {@link #NONE}. */
    static int of(Pod pod) {
        return number(pod, KEY, NONE);
    }

    /** Returns how many earlier Pods of this Pod's index failed, excluding ignored failures. */
    static int failuresBefore(Pod pod) {
        return number(pod, FAILURES, 0);
    }

    /** Returns how many earlier failures of this Pod's index the Pod failure policy ignored. */
    static int ignoredBefore(Pod pod) {
        return number(pod, IGNORED, 0);
    }

    private static int number(Pod pod, String annotation, int otherwise) {
        var annotations = pod.getMetadata().getAnnotations();
        var value = annotations == null ? null : annotations.get(annotation);
        try {
            int number = value == null ? otherwise : Integer.parseInt(value);
            return number < 0 ? otherwise : number;
        } catch (NumberFormatException malformed) {
            return otherwise;
        }
    }
}
