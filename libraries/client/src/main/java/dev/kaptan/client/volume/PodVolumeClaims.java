package dev.kaptan.client.volume;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Finds the PersistentVolumeClaims that a Pod uses. */
public final class PodVolumeClaims {

    /** The name of the index of Pods by {@code NAMESPACE/CLAIM}. */
    public static final String INDEX = "claim";

    private PodVolumeClaims() {}

    /** An index of Pods by the claims that they use. */
    public static CacheIndex<Pod> index() {
        return new CacheIndex<>(
                INDEX, pod -> of(pod).stream().map(name -> key(pod, name).toString()).toList());
    }

    /** Returns the names of all the Pod's claims, including those of ephemeral volumes. */
    public static List<String> of(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .map(volume -> name(pod, volume))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the name of a volume's claim, or null if it has none. */
    public static @Nullable String name(Pod pod, Volume volume) {
        if (volume.getEphemeral() != null) {
            return pod.getMetadata().getName() + "-" + volume.getName();
        }
        return volume.getPersistentVolumeClaim() == null
                ? null
                : volume.getPersistentVolumeClaim().getClaimName();
    }

    private static ObjectKey key(Pod pod, String claim) {
        return new ObjectKey(pod.getMetadata().getNamespace(), claim);
    }
}
