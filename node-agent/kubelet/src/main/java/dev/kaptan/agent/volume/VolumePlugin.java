package dev.kaptan.agent.volume;

import dev.kaptan.agent.stats.VolumeStats;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Sets up one type of volume on the node and defines how containers may use it. */
interface VolumePlugin {

    /**
     * Returns the name of the Pod subdirectory for this volume type, such as {@code
     * kubernetes.io~secret}.
     */
    String directory();

    /** Returns whether the volume is of this type. */
    boolean handles(Volume volume);

    /**
     * Sets up the volume, or updates it to match the current API objects. Idempotent.
     *
     * @throws IOException if a host operation fails
     * @throws dev.kaptan.agent.reference.PodConfigException if the volume is misconfigured
     */
    void prepare(VolumeSetupContext setup) throws IOException;

    /** Updates the volume; called periodically for a running Pod. */
    default void refresh(VolumeSetupContext setup) throws IOException {}

    /** Returns whether containers can still use the volume after a later {@link #prepare} fails. */
    default boolean outlivesItsSource() {
        return false;
    }

    /** Returns the groups that a prepared volume adds to the Pod's containers. */
    default List<Long> supplementalGroups(Pod pod, Volume volume) throws IOException {
        return List.of();
    }

    /** Returns the host path of a prepared volume. */
    Path path(Pod pod, Volume volume) throws IOException;

    /** Returns whether the volume is always read-only, regardless of the container's mount. */
    default boolean readOnly(Volume volume) {
        return false;
    }

    /** Returns whether the content is updated from the API while the Pod runs. */
    default boolean needsRefresh() {
        return false;
    }

    /**
     * Returns the volume's usage, or null if this type reports none. May block indefinitely if an
     * NFS server or CSI driver is down.
     */
    default @Nullable VolumeStats stats(Pod pod, Volume volume) throws IOException {
        return null;
    }

    /**
     * Returns the resourceVersions of the volume's ConfigMaps and Secrets; "" for a missing one.
     */
    default List<String> sourceVersions(ConfigMapAndSecretProjector sources, Volume volume) {
        return List.of();
    }
}
