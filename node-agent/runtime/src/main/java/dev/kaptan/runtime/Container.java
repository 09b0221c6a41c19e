package dev.kaptan.runtime;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A container as reported by the runtime.
 *
 * @param imageId the image's repository digest if the engine knows one, and otherwise its ID
 * @param labels the labels from its {@link ContainerSpec}, without those that the runtime adds
 * @param user null if the engine does not report it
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
        Instant createdAt,
        @Nullable User user) {

    /** The identity with which the container's first process starts. */
    public record User(long uid, long gid, List<Long> supplementalGroups) {
        public User {
            supplementalGroups = List.copyOf(supplementalGroups);
        }
    }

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

    /** Creates a container of an engine that does not report users. */
    public Container(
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
        this(
                id,
                sandboxId,
                pod,
                name,
                attempt,
                imageId,
                imageReference,
                state,
                labels,
                createdAt,
                null);
    }
}
