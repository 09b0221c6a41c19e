package dev.kaptan.agent.plan;

import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/**
 * How far a Pod's change of size is (KEP-1287).
 *
 * @param sizes what containers have now, by id; those without one have what the Pod says
 * @param refusal why the node does not give the Pod what it asks for: {@code Deferred} or {@code
 *     Infeasible}; null if it does
 * @param message says more about the refusal
 * @param error why a container could not be resized; null if none failed
 */
public record ResizeState(
        Map<String, ResizableResources> sizes,
        @Nullable String refusal,
        @Nullable String message,
        @Nullable String error) {

    public static final ResizeState NONE = new ResizeState(Map.of(), null, null, null);

    public ResizeState {
        sizes = Map.copyOf(sizes);
    }

    /** Whether a running container has not got its size yet. */
    public static boolean underWay(PodSnapshot view) {
        return PodContainer.all(view.pod()).stream()
                .anyMatch(wanted -> {
                    var latest = view.observed().latest(wanted.name());
                    var size = latest == null ? null : view.resizing().sizes().get(latest.id());
                    return ObservedPod.isRunning(latest)
                            && size != null
                            && wanted.role() != PodContainer.ContainerRole.INIT
                            && !size.same(ResizableResources.of(wanted));
                });
    }
}
