package dev.kaptan.agent.probe;

import dev.kaptan.agent.plan.ObservedPod;
import dev.kaptan.agent.plan.ProbeResults;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** Provides the startup, liveness and readiness results of running containers. */
public interface Prober {

    /**
     * Probes a Pod's running containers from now on, and no others.
     *
     * @param address the Pod IP, or null if the Pod has none
     */
    void syncWorkers(Pod pod, ObservedPod observed, @Nullable String address);

    /** Returns the probe results of a Pod's running containers, by container ID. */
    Map<String, ProbeResults> health(ObservedPod observed);

    /**
     * Keeps the results of a terminating Pod's containers, and goes on probing only their
     * readiness.
     */
    void stopLivenessAndStartup(String uid);

    /** Stops all probes of a Pod that has left the node. */
    void stop(String uid);
}
