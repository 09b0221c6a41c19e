package dev.kaptan.agent.simulated;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.Pod;

/** Decides what simulated containers do. Its result may change over time. */
@FunctionalInterface
public interface PodScript {

    PodScript NONE = ScriptedBehavior::unscripted;

    ScriptedBehavior of(Pod pod, PodContainer container);
}
