package dev.kaptan.agent.simulated;

import dev.kaptan.agent.reference.PersistentVolumeReader;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;

/**
 * Replaces the source of every PersistentVolume with a local directory, for simulated nodes.
 *
 * @param directory the parent of the volumes' directories
 */
public record SimulatedPersistentVolumeReader(PersistentVolumeReader real, Path directory)
        implements PersistentVolumeReader {

    @Override
    public @Nullable PersistentVolumeClaim claim(String namespace, String name) {
        return real.claim(namespace, name);
    }

    @Override
    public @Nullable PersistentVolume volume(String name) {
        var volume = real.volume(name);
        if (volume == null) {
            return null;
        }
        return new PersistentVolumeBuilder(volume)
                .withNewSpec() // drops the original volume source and mode
                .withClaimRef(volume.getSpec().getClaimRef())
                .withNewHostPath()
                .withPath(directory.resolve(name).toString())
                .endHostPath()
                .endSpec()
                .build();
    }
}
