package dev.kaptan.agent.volume;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.linux.FileSystemUsage;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Prepares one type of PersistentVolume on the node for use by containers. */
interface PersistentVolumePlugin {

    /**
     * A Pod's PersistentVolumeClaim with its bound volume.
     *
     * @param readOnly whether the Pod uses it read-only
     * @param remount whether this agent has set it up for the Pod before
     */
    record BoundClaim(
            Pod pod,
            PersistentVolumeClaim claim,
            PersistentVolume volume,
            boolean readOnly,
            boolean remount) {

        PersistentVolumeSpec spec() {
            return volume.getSpec();
        }

        /** Returns whether containers get a block device instead of a file system. */
        boolean isBlock() {
            return "Block".equals(spec().getVolumeMode());
        }
    }

    /** Returns whether the volume is of this type. */
    boolean handles(PersistentVolumeSpec spec);

    /** Returns whether this type supports block volumes. */
    default boolean supportsBlockMode() {
        return false;
    }

    /** Prepares a volume and returns its host path. Idempotent. */
    Path prepare(BoundClaim claimed) throws IOException;

    /** Returns whether the path came from this plugin's {@link #prepare}. */
    default boolean manages(Path hostPath) {
        return true;
    }

    /** Returns whether a prepared volume still exists at its host path. Makes no API calls. */
    default boolean isReady(Path hostPath) throws IOException {
        return Files.exists(hostPath);
    }

    /**
     * Returns the volume's usage. By default, this is the usage of the file system that contains
     * it.
     */
    default @Nullable VolumeStats stats(Path hostPath) throws IOException {
        return VolumeStats.of(FileSystemUsage.of(hostPath));
    }

    /** Returns whether volumes of this type need periodic {@link #refresh} calls. */
    default boolean needsRefresh() {
        return false;
    }

    /** Updates the volume of a running Pod. */
    default void refresh(BoundClaim claimed) throws IOException {}
}
