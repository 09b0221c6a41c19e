package dev.kaptan.agent.testing;

import dev.kaptan.agent.worker.PodEventSink;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Discards events, for tests that do not check them. */
public final class NoOpPodEvents implements PodEventSink {
    @Override
    public void normal(Pod pod, @Nullable String container, String reason, String message) {}

    @Override
    public void warning(Pod pod, @Nullable String container, String reason, String message) {}
}
