package dev.kaptan.agent.api;

import dev.kaptan.agent.reference.PersistentVolumeReader;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

/** Reads PersistentVolumeClaims and PersistentVolumes from the API server, without caching. */
public final class ApiPersistentVolumeReader implements PersistentVolumeReader {
    private final KubernetesClient client;

    public ApiPersistentVolumeReader(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public @Nullable PersistentVolumeClaim claim(String namespace, String name) {
        return client.persistentVolumeClaims().inNamespace(namespace).withName(name).get();
    }

    @Override
    public @Nullable PersistentVolume volume(String name) {
        return client.persistentVolumes().withName(name).get();
    }
}
