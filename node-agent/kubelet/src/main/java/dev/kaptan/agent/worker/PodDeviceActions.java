package dev.kaptan.agent.worker;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Prepares and unprepares the devices of Pods, and records failures as events. */
record PodDeviceActions(PodHost host, PodEventSink events) {

    /**
     * Prepares the Pod's DRA devices.
     *
     * @throws RuntimeException if that fails, in which case the Pod cannot start yet
     */
    void prepare(Pod pod) {
        try {
            host.prepareDevices(pod);
        } catch (IOException | KubernetesClientException rejected) {
            var why = "prepare dynamic resources: " + FailureMessage.of(rejected);
            events.warning(
                    pod,
                    null,
                    "FailedPrepareDynamicResources",
                    "Failed to prepare dynamic resources: " + why);
            throw new UncheckedIOException(why, new IOException(rejected));
        }
    }

    /** Unprepares the devices of a Pod whose containers have terminated permanently. */
    void release(Pod pod) {
        try {
            release(PodAccessors.uid(pod));
        } catch (UncheckedIOException rejected) {
            events.warning(
                    pod,
                    null,
                    "FailedUnprepareDynamicResources",
                    "Failed to " + rejected.getMessage());
            throw rejected;
        }
    }

    void release(String uid) {
        try {
            host.releaseDevices(uid);
        } catch (IOException rejected) {
            throw new UncheckedIOException(
                    "unprepare dynamic resources: " + rejected.getMessage(), rejected);
        }
    }
}
