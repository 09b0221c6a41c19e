package dev.kaptan.controller.ownership;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * What became of a batch of writes.
 *
 * @param pods those that were created or deleted
 * @param failure why others were not, or null
 */
public record PodWriteResult(List<Pod> pods, @Nullable RuntimeException failure) {
    public PodWriteResult {
        pods = List.copyOf(pods);
    }

    /** Nothing was to be written. */
    public static PodWriteResult nothing() {
        return new PodWriteResult(List.of(), null);
    }
}
