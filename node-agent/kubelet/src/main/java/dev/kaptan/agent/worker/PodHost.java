package dev.kaptan.agent.worker;

import dev.kaptan.agent.image.ImagePullException;
import dev.kaptan.agent.reference.EnvFileSource;
import dev.kaptan.agent.reference.PodAddresses;
import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.volume.VolumeException;
import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.Mount;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * What Pods need from their node besides containers: images, volumes, devices and the files that
 * the kubelet manages. Methods that set something up or remove it are idempotent.
 */
public interface PodHost {

    /**
     * Sets up the volumes that the Pod's containers use.
     *
     * @param warnings receives the reason and message of each warning Event, also for failures
     * @throws VolumeException for the first volume that cannot be set up
     */
    void prepareVolumes(Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings);

    /** Returns whether any of the Pod's volumes needs periodic {@link #refreshVolumes} calls. */
    boolean volumesNeedRefresh(Pod pod);

    /** Updates the volumes whose content comes from the API server. */
    void refreshVolumes(Pod pod, PodAddresses addresses, BiConsumer<String, String> warnings);

    /**
     * Returns the resourceVersions of the ConfigMaps and Secrets that the Pod mounts. From then on,
     * a change to one of them wakes the Pod's worker.
     */
    List<String> volumeSourceVersions(Pod pod);

    /**
     * From now on, a change to a ConfigMap or Secret of the Pod's volumes or variables retries its
     * start.
     */
    default void watchReferences(Pod pod) {}

    /** Unmounts the volumes of a terminated Pod, so that other Pods can use them. */
    void releaseVolumes(String uid);

    /**
     * Prepares the devices of the Pod's ResourceClaims.
     *
     * @throws IOException if a claim is invalid or a driver fails
     */
    void prepareDevices(Pod pod) throws IOException;

    /** Unprepares the devices of a terminated Pod. */
    void releaseDevices(String uid) throws IOException;

    /**
     * Returns a container's image, pulling it if necessary.
     *
     * @param events receives the reason and message of {@code Pulling} and {@code Pulled} events
     * @throws ImagePullException if the image is not available
     */
    Image ensureImage(Pod pod, PodContainer container, BiConsumer<String, String> events);

    /**
     * Returns a value that changes when a failed pull is worth retrying at once.
     *
     * @param image that of the named container, or of one of its image volumes
     */
    default List<String> pullInputs(Pod pod, String container, String image) {
        return List.of();
    }

    /** Pulls and unpacks an image volume. Reports and fails like {@link #ensureImage}. */
    void ensureImageVolume(Pod pod, Volume volume, BiConsumer<String, String> events);

    /** Writes the Pod's hosts, resolv.conf and hostname files, and returns warnings about them. */
    List<String> writeManagedFiles(Pod pod, Sandbox sandbox);

    /** Returns the supplemental groups that the Pod's PersistentVolumes add to its containers. */
    default List<Long> volumeGroups(Pod pod) {
        return List.of();
    }

    /**
     * Returns the mounts of a container instance.
     *
     * @throws PodConfigException if a mount cannot be set up as specified
     */
    List<Mount> mounts(Pod pod, PodContainer container, int attempt, Map<String, String> env);

    /** Reads an env file from the Pod's volumes, as {@link EnvFileSource} specifies. */
    @Nullable String readEnvFile(Pod pod, FileKeySelector selector);

    /** Adds the container's block volumes and allocated devices to its runtime spec. */
    ContainerSpec addDevices(ContainerSpec spec, Pod pod, PodContainer container);

    /** Returns what an exited container wrote to its {@code terminationMessagePath}, or "". */
    String terminationMessage(Container container);

    /** Returns whether a {@link NodePodStopper} is stopping the node's Pods. */
    default boolean isStopping() {
        return false;
    }

    /** Returns whether this node started the Pod. */
    boolean owns(String uid);

    /** Returns the UIDs of the Pods that have data on this node. */
    Set<String> uids();

    /** Deletes all of a Pod's data. */
    void remove(String uid);
}
