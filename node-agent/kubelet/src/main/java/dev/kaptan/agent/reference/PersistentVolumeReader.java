package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

/**
 * Reads PersistentVolumeClaims and the PersistentVolumes they are bound to. Calls block on the API
 * server.
 */
public interface PersistentVolumeReader {

    /** Returns the PersistentVolumeClaim, or null if it does not exist. */
    @Nullable PersistentVolumeClaim claim(String namespace, String name);

    /** Returns the PersistentVolume, or null if it does not exist. */
    @Nullable PersistentVolume volume(String name);
}
