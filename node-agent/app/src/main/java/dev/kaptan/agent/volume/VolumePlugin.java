package dev.kaptan.agent.volume;

import dev.kaptan.agent.stats.VolumeStats;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** One type of volume: what is made of it on the node, and what containers may do with it. */
interface VolumePlugin {

    /** The directory of this type's volumes below a Pod's directory, named as upstream's. */
    String directory();

    /** Whether the volume is of this type. */
    boolean handles(Volume volume);

    /**
     * Makes what is missing of the volume and updates what the API changed. Idempotent.
     * @throws IOException saying what the host refused
     * @throws dev.kaptan.agent.reference.PodConfigException saying what is wrong with the volume
     */
    void prepare(VolumeSetupContext setup) throws IOException;

    /** As {@link #prepare}, now and then, for a Pod that runs. */
    default void refresh(VolumeSetupContext setup) throws IOException {
        prepare(setup);
    }

    /** Where a prepared volume lies on the host. */
    Path path(Pod pod, Volume volume) throws IOException;

    /** Whether containers may only read it, whatever their mounts say. */
    default boolean readOnly(Volume volume) {
        return false;
    }

    /** Whether its content follows the API while the Pod runs. */
    default boolean followsApi() {
        return false;
    }

    /**
     * How full the volume is; null where this type does not say. A server or driver that is away
     * may hold the thread for ever.
     */
    default @Nullable VolumeStats stats(Pod pod, Volume volume) throws IOException {
        return null;
    }

    /** Versions of the ConfigMaps and Secrets that it shows; "" for one that is not there. */
    default List<String> sourceVersions(ConfigFileSources sources, Volume volume) {
        return List.of();
    }
}
