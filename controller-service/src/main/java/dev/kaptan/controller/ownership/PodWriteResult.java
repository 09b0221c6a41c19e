package dev.kaptan.controller.ownership;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The result of a batch of Pod writes.
 *
 * @param pods the Pods that were created or deleted
 * @param failure why the other writes failed, or null
 */
public record PodWriteResult(List<Pod> pods, @Nullable RuntimeException failure) {
    public PodWriteResult {
        pods = List.copyOf(pods);
    }

    public static PodWriteResult empty() {
        return new PodWriteResult(List.of(), null);
    }
}
