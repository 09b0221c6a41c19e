package dev.kaptan.agent.volume;

import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.runtime.host.FileSystemUsage;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** One type of PersistentVolume: what the node does before containers use the claim's volume. */
interface PersistentVolumePlugin {

    /**
     * A claim with the volume that it is bound to.
     *
     * @param readOnly whether the Pod wants to read it only
     */
    record BoundClaim(
            Pod pod, PersistentVolumeClaim claim, PersistentVolume volume, boolean readOnly) {

        PersistentVolumeSpec spec() {
            return volume.getSpec();
        }

        /** Whether containers get the volume as a device and not as files. */
        boolean block() {
            return "Block".equals(spec().getVolumeMode());
        }
    }

    /** Whether the volume is of this type. */
    boolean handles(PersistentVolumeSpec spec);

    /** Whether volumes of this type may be devices. */
    default boolean mayBeDevices() {
        return false;
    }

    /** Makes a volume ready, and returns where it lies on the host. Idempotent. */
    Path prepare(BoundClaim claimed) throws IOException;

    /** Whether {@link #prepare} of this type has returned that path. */
    default boolean holds(Path place) {
        return true;
    }

    /** Whether what {@link #prepare} made there is still there. Asks the host alone. */
    default boolean isReady(Path place) throws IOException {
        return Files.exists(place);
    }

    /** As {@link VolumePlugin#stats}: of the file system that the volume is, or is part of. */
    default @Nullable VolumeStats stats(Path place) throws IOException {
        return VolumeStats.of(FileSystemUsage.of(place));
    }

    /** Whether {@link #follow} has anything to do. */
    default boolean changes() {
        return false;
    }

    /** Brings the volume of a running Pod up to date. */
    default void follow(BoundClaim claimed) throws IOException {}
}
