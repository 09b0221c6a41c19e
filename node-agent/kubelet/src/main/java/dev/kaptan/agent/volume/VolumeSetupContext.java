package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.function.BiConsumer;

/**
 * The inputs for setting up one volume.
 *
 * @param sources the Pod's ConfigMaps and Secrets
 * @param remount whether this agent has set the volume up before
 * @param warnings receives the reason and message of each warning Event
 */
record VolumeSetupContext(
        Pod pod,
        Volume volume,
        PodAddresses addresses,
        ConfigMapAndSecretProjector sources,
        boolean remount,
        BiConsumer<String, String> warnings) {

    String uid() {
        return PodAccessors.uid(pod);
    }
}
