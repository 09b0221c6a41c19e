package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.Map;

/**
 * A container as reported by the runtime.
 *
 * @param imageId the image's repository digest if the engine knows one, and otherwise its ID
 * @param labels the labels from its {@link ContainerSpec}, without those that the runtime adds
 */
public record Container(
        String id,
        String sandboxId,
        PodIdentity pod,
        String name,
        int attempt,
        String imageId,
        String imageReference,
        ContainerState state,
        Map<String, String> labels,
        Instant createdAt) {

    public Container {
        ArgumentChecks.notBlank("id", id);
        ArgumentChecks.notBlank("sandboxId", sandboxId);
        requireNonNull(pod, "pod");
        ArgumentChecks.notBlank("name", name);
        ArgumentChecks.notNegative("attempt", attempt);
        ArgumentChecks.notBlank("imageId", imageId);
        requireNonNull(state, "state");
        labels = Map.copyOf(labels);
        requireNonNull(createdAt, "createdAt");
    }
}
