package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;

/** The user that all containers of a Pod run as. */
final class PodRunAsUser {

    private PodRunAsUser() {}

    /**
     * Returns the UID that all containers run as, or null if any sets none or they differ
     * (upstream's FsUserFrom).
     */
    static @Nullable Long of(Pod pod) {
        var users = new HashSet<@Nullable Long>();
        PodContainer.all(pod).forEach(container -> users.add(user(pod, container)));
        return users.size() == 1 ? users.iterator().next() : null;
    }

    private static @Nullable Long user(Pod pod, PodContainer container) {
        var own = container.spec().getSecurityContext();
        if (own != null && own.getRunAsUser() != null) {
            return own.getRunAsUser();
        }
        var ofPod = pod.getSpec().getSecurityContext();
        return ofPod == null ? null : ofPod.getRunAsUser();
    }
}
