package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

/** The claims of Pods and the volumes that these are bound to. Calls block on the API. */
public interface PersistentVolumeReader {

    /** The claim, or null if there is none. */
    @Nullable PersistentVolumeClaim claim(String namespace, String name);

    /** The volume, or null if there is none. */
    @Nullable PersistentVolume volume(String name);
}
