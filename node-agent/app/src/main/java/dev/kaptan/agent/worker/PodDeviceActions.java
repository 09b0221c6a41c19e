package dev.kaptan.agent.worker;

import dev.kaptan.agent.device.DraManager;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Has the devices of Pods made ready and given back, and tells users of failures. */
record PodDeviceActions(DraManager devices, PodEvents events) {

    /**
     * @throws RuntimeException if the Pod cannot start now
     */
    void prepare(Pod pod) {
        try {
            devices.prepare(pod);
        } catch (IOException | KubernetesClientException refused) {
            var why = "prepare dynamic resources: " + FailureMessage.of(refused);
            events.warning(
                    pod,
                    null,
                    "FailedPrepareDynamicResources",
                    "Failed to prepare dynamic resources: " + why);
            throw new UncheckedIOException(why, new IOException(refused));
        }
    }

    /** Gives back the devices of a Pod whose containers have ended for good. */
    void release(Pod pod) {
        try {
            release(PodAccessors.uid(pod));
        } catch (UncheckedIOException refused) {
            events.warning(
                    pod,
                    null,
                    "FailedUnprepareDynamicResources",
                    "Failed to " + refused.getMessage());
            throw refused;
        }
    }

    void release(String uid) {
        try {
            devices.release(uid);
        } catch (IOException refused) {
            throw new UncheckedIOException(
                    "unprepare dynamic resources: " + refused.getMessage(), refused);
        }
    }
}
