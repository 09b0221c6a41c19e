package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.agent.spec.ResizableResources;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * The progress of a Pod's in-place resize (KEP-1287).
 *
 * @param sizes the current resources of containers by ID; containers without an entry match the Pod
 *     spec
 * @param podResources the resources of the Pod's cgroup; null if it has none
 * @param pendingReason {@code Deferred} or {@code Infeasible} if the node has not allocated the
 *     requested resources, otherwise null
 * @param message the explanation of {@code pendingReason}
 * @param error why a container could not be resized; null if none failed
 */
public record ResizeState(
        Map<String, ResizableResources> sizes,
        @Nullable PodResources podResources,
        @Nullable String pendingReason,
        @Nullable String message,
        @Nullable String error) {

    public static final String PENDING_CONDITION = "PodResizePending";
    public static final ResizeState NONE = new ResizeState(Map.of(), null, null, null, null);

    public ResizeState {
        sizes = Map.copyOf(sizes);
    }

    /** Returns whether a running container or the Pod's cgroup has not been resized yet. */
    public static boolean isInProgress(PodSnapshot view) {
        var enforced = view.resizing().podResources();
        return hasPendingContainers(view.pod(), view.observed(), view.resizing().sizes())
                || (enforced != null && !enforced.equals(PodResources.of(view.pod())));
    }

    /** Returns whether a running container has not been resized yet. */
    public static boolean hasPendingContainers(
            Pod pod, ObservedPod observed, Map<String, ResizableResources> sizes) {
        return PodContainer.all(pod).stream()
                .anyMatch(desired -> {
                    var latest = observed.latest(desired.name());
                    var size = latest == null ? null : sizes.get(latest.id());
                    return ObservedPod.isRunning(latest)
                            && size != null
                            && !size.isEquivalentTo(ResizableResources.of(desired));
                });
    }
}
