package dev.kaptan.agent.volume;

import dev.kaptan.agent.reference.PersistentVolumeReader;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;

import java.util.HashMap;
import java.util.Map;

/** In-memory PersistentVolumeClaims and PersistentVolumes for tests. */
final class FakePersistentVolumeReader implements PersistentVolumeReader {
    final Map<String, PersistentVolumeClaim> claims = new HashMap<>();
    final Map<String, PersistentVolume> volumes = new HashMap<>();

    /** Adds a claim that is bound to the {@code local} volume {@code pv-NAME}. */
    void bound(String name, String path) {
        claims.put(
                name,
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName(name)
                        .withUid("uid-" + name)
                        .endMetadata()
                        .withNewSpec()
                        .withVolumeName("pv-" + name)
                        .endSpec()
                        .withNewStatus()
                        .withPhase("Bound")
                        .endStatus()
                        .build());
        volumes.put(
                "pv-" + name,
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName("pv-" + name)
                        .endMetadata()
                        .withNewSpec()
                        .withNewLocal(null, path)
                        .withNewClaimRef()
                        .withUid("uid-" + name)
                        .endClaimRef()
                        .endSpec()
                        .build());
    }

    @Override
    public PersistentVolumeClaim claim(String namespace, String name) {
        return claims.get(name);
    }

    @Override
    public PersistentVolume volume(String name) {
        return volumes.get(name);
    }
}
