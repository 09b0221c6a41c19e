package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/**
 * The inputs for setting up one volume.
 *
 * @param sources the Pod's ConfigMaps and Secrets
 * @param warnings collects warnings about a volume that differs from its spec
 */
record VolumeSetupContext(
        Pod pod,
        Volume volume,
        PodAddresses addresses,
        ConfigMapAndSecretProjector sources,
        List<String> warnings) {

    String uid() {
        return PodAccessors.uid(pod);
    }
}
