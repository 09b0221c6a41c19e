package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.ContainerStartFailure;
import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ResizeState;
import dev.kaptan.agent.plan.RestartBackoff;
import dev.kaptan.runtime.Container;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the worker of a Pod remembers between two looks. Used by its thread only. */
final class PodWorkerState {
    private final Map<String, RestartBackoff> backOffs = new HashMap<>();
    private final Map<String, ContainerStartFailure> failures = new HashMap<>();

    private Map<String, String> messages = Map.of();
    private Instant volumesRefreshed = Instant.MIN;
    private List<String> volumeSources = List.of();
    private Set<String> announced = Set.of();
    private @Nullable Pod written;
    private ResizeState resizing = ResizeState.NONE;
    private boolean resizeUnderWay;
    private String refusedResize = "";

    Map<String, String> messages() {
        return messages;
    }

    void remember(Map<String, String> terminationMessages) {
        messages = terminationMessages;
    }

    Instant volumesRefreshed() {
        return volumesRefreshed;
    }

    /** Versions of what the volumes showed when they were last refreshed. */
    List<String> volumeSources() {
        return volumeSources;
    }

    void refreshedVolumes(Instant now, List<String> sources) {
        volumesRefreshed = now;
        volumeSources = sources;
    }

    /** Whether something is said for the first time since it was last left out. */
    Set<String> newlyAnnounced(Set<String> said) {
        var fresh = new HashSet<>(said);
        fresh.removeAll(announced);
        announced = said;
        return fresh;
    }

    /**
     * The newer one of what the informer shows and what this worker wrote last: the informer lags
     * behind, and a status made from an old one would undo the last.
     */
    Pod newest(Pod shown) {
        return written != null && version(written) > version(shown) ? written : shown;
    }

    private static long version(Pod pod) {
        return Long.parseLong(pod.getMetadata().getResourceVersion());
    }

    ResizeState resizing() {
        return resizing;
    }

    void resizing(ResizeState now) {
        resizing = now;
    }

    /** Notes why a resize failed, or that it did not; returns whether that is news. */
    boolean resizeFailed(@Nullable String error) {
        boolean news = error != null && !error.equals(resizing.error());
        resizing = new ResizeState(resizing.sizes(), resizing.refusal(), resizing.message(), error);
        return news;
    }

    /** Returns whether one was under way before. */
    boolean resizeUnderWay(boolean now) {
        boolean before = resizeUnderWay;
        resizeUnderWay = now;
        return before;
    }

    /** Whether this size is refused for the first time; empty if none is. */
    boolean newlyRefused(String size) {
        boolean news = !size.equals(refusedResize);
        refusedResize = size;
        return news;
    }

    /** Whether the last status was written; its object may be missing. */
    boolean hasWritten() {
        return written != null;
    }

    void wrote(@Nullable Pod pod) {
        written = pod;
    }

    Map<String, RestartBackoff> backOffs() {
        return backOffs;
    }

    Map<String, ContainerStartFailure> failures() {
        return failures;
    }

    /** A container is started again: the next time it must wait longer. */
    void restarting(Container ended, Instant now) {
        var exit = ObservedPod.exit(ended);
        var failedAt = exit == null ? now : exit.finishedAt();
        backOffs.compute(ended.name(), (name, old) -> RestartBackoff.raise(old, failedAt, now));
    }

    void started(String container) {
        failures.remove(container);
    }

    void failed(String container, ContainerStartException failure, Instant now) {
        failures.compute(
                container,
                (name, old) ->
                        new ContainerStartFailure(
                                failure.reason(),
                                String.valueOf(failure.getMessage()),
                                failure.image(),
                                RestartBackoff.raise(old == null ? null : old.backOff(), now, now)));
    }
}
