package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.ResizeState;
import dev.kaptan.agent.plan.RestartBackoff;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.ResizableResources;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/** The state that a Pod worker keeps between syncs. Used only by the worker's thread. */
final class PodWorkerState {
    private final Map<String, RestartBackoff> backOffs = new HashMap<>();
    private final Map<String, ContainerStartFailure> failures = new HashMap<>();

    private final Map<String, String> images = new HashMap<>();
    private final Map<String, ResizableResources> sizes = new HashMap<>();
    private final Map<String, List<String>> pullInputs = new HashMap<>();
    private Map<String, String> messages = Map.of();
    private Instant volumesRefreshed = Instant.MIN;
    private List<String> volumeSources = List.of();
    private List<Object> downwardApiInputs = List.of();
    private Set<String> announced = Set.of();

    private ResizeState resizing = ResizeState.NONE;
    private boolean resizeInProgress;
    private boolean cgroupFailed;
    private String rejectedResize = "";

    Map<String, String> messages() {
        return messages;
    }

    void setMessages(Map<String, String> terminationMessages) {
        messages = terminationMessages;
    }

    Instant volumesRefreshed() {
        return volumesRefreshed;
    }

    /** Returns the versions of the mounted ConfigMaps and Secrets at the last volume refresh. */
    List<String> volumeSources() {
        return volumeSources;
    }

    void refreshedVolumes(Instant now, List<String> sources) {
        volumesRefreshed = now;
        volumeSources = sources;
    }

    void wroteDownwardApi(Pod pod) {
        downwardApiInputs = downwardApiInputs(pod);
    }

    /**
     * Returns whether anything that downward API files can show has changed since they were
     * written.
     */
    boolean downwardApiInputsDiffer(Pod pod) {
        return !downwardApiInputs.equals(downwardApiInputs(pod));
    }

    private static List<Object> downwardApiInputs(Pod pod) {
        return List.of(
                pod.getMetadata().getLabels(),
                pod.getMetadata().getAnnotations(),
                PodContainer.all(pod).stream().map(ResizableResources::of).toList());
    }

    /** Stores the current event messages and returns those that are new since the last call. */
    Set<String> newlyAnnounced(Set<String> current) {
        var fresh = new HashSet<>(current);
        fresh.removeAll(announced);
        announced = current;
        return fresh;
    }

    ResizeState resizing() {
        return resizing;
    }

    void resizing(ResizeState now) {
        resizing = now;
    }

    /** Records the resize error, or null for none; returns whether it is a new error. */
    boolean resizeFailed(@Nullable String error) {
        boolean changed = error != null && !error.equals(resizing.error());
        resizing =
                new ResizeState(
                        resizing.sizes(),
                        resizing.podResources(),
                        resizing.pendingReason(),
                        resizing.message(),
                        error);
        return changed;
    }

    /** Returns whether the last sync could not apply the limits of the Pod's cgroup. */
    boolean cgroupFailed() {
        return cgroupFailed;
    }

    void setCgroupFailed(boolean failed) {
        cgroupFailed = failed;
    }

    /** Records whether a resize is in progress and returns the previous value. */
    boolean resizeInProgress(boolean now) {
        boolean before = resizeInProgress;
        resizeInProgress = now;
        return before;
    }

    /**
     * Records a rejected resize and returns whether it differs from the previous rejection.
     *
     * @param size identifies the rejection; empty if the resize was not rejected
     */
    boolean isNewlyRejected(String size) {
        boolean changed = !size.equals(rejectedResize);
        rejectedResize = size;
        return changed;
    }

    Map<String, RestartBackoff> backOffs() {
        return backOffs;
    }

    Map<String, ContainerStartFailure> failures() {
        return failures;
    }

    /** Records a container restart, which increases its next backoff. */
    void recordRestart(String container, Instant lastExit, Instant now) {
        backOffs.compute(container, (name, old) -> RestartBackoff.next(old, lastExit, now));
    }

    /**
     * Lets a container with a new image or new resources start at once; upstream keys its backoffs
     * by both.
     *
     * @param pod the Pod with its allocated resources
     */
    void resetBackoffOfChangedContainers(Pod pod) {
        for (var container : PodContainer.all(pod)) {
            var before = images.put(container.name(), container.image());
            var size = ResizableResources.of(container);
            var earlier = sizes.put(container.name(), size);
            if ((before != null && !before.equals(container.image()))
                    || (earlier != null && !earlier.isEquivalentTo(size))) {
                backOffs.remove(container.name());
                failures.remove(container.name());
            }
        }
    }

    /**
     * Ends the pull backoff of each container whose pull may now have another result.
     *
     * @param inputs returns what the pull of an image depends on, by container name and image
     */
    void resetBackoffOfChangedPulls(BiFunction<String, String, List<String>> inputs) {
        failures.entrySet()
                .removeIf(each -> {
                    if (!each.getValue().isPull()) {
                        return false;
                    }
                    var now = inputs.apply(each.getKey(), each.getValue().image());
                    var before = pullInputs.put(each.getKey(), now);
                    return before != null && !before.equals(now);
                });
    }

    boolean hasFailedPulls() {
        return failures.values().stream().anyMatch(ContainerStartFailure::isPull);
    }

    void forgetConfigErrors() {
        failures.values().removeIf(each -> each.reason().equals("CreateContainerConfigError"));
    }

    void recordStart(String container) {
        pullInputs.remove(container);
        failures.remove(container);
    }

    void recordStartFailure(String container, ContainerStartException failure, Instant now) {
        failures.compute(
                container,
                (name, old) ->
                        new ContainerStartFailure(
                                failure.reason(),
                                String.valueOf(failure.getMessage()),
                                failure.image(),
                                RestartBackoff.next(
                                        old != null && failure.backsOff() ? old.backOff() : null,
                                        now,
                                        now)));
    }
}
