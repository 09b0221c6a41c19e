package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * The progress of a Pod's in-place resize (KEP-1287).
 *
 * @param sizes the current resources of containers by ID; containers without an entry match the Pod
 *     spec
 * @param pendingReason {@code Deferred} or {@code Infeasible} if the node has not allocated the
 *     requested resources, otherwise null
 * @param message the explanation of {@code pendingReason}
 * @param error why a container could not be resized; null if none failed
 */
public record ResizeState(
        Map<String, ResizableResources> sizes,
        @Nullable String pendingReason,
        @Nullable String message,
        @Nullable String error) {

    public static final ResizeState NONE = new ResizeState(Map.of(), null, null, null);

    public ResizeState {
        sizes = Map.copyOf(sizes);
    }

    /** Returns whether a running container has not been resized yet. */
    public static boolean isInProgress(PodSnapshot view) {
        return PodContainer.all(view.pod()).stream()
                .anyMatch(desired -> {
                    var latest = view.observed().latest(desired.name());
                    var size = latest == null ? null : view.resizing().sizes().get(latest.id());
                    return ObservedPod.isRunning(latest)
                            && size != null
                            && desired.role() != PodContainer.ContainerRole.INIT
                            && !size.isEquivalentTo(ResizableResources.of(desired));
                });
    }
}
