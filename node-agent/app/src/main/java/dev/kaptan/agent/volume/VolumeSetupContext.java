package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.spec.PodAccessors;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.List;

/**
 * A volume that shall be made.
 *
 * @param sources what the API says of the Pod's ConfigMaps and Secrets
 * @param warnings takes what users should know of a volume that is not quite as they asked
 */
record VolumeSetupContext(
        Pod pod,
        Volume volume,
        PodAddresses addresses,
        ConfigFileSources sources,
        List<String> warnings) {

    String uid() {
        return PodAccessors.uid(pod);
    }
}
