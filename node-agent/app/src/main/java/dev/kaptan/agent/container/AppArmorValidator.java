package dev.kaptan.agent.container;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Whether the machine's kernel confines programs by AppArmor.
 *
 * @param state {@code /sys/module/apparmor/parameters/enabled}
 */
public record AppArmorValidator(Path state) {
    /** The reason of refused Pods. */
    public static final String REASON = "AppArmor";

    private static final String UNCONFINED = "Unconfined";

    /** Why a Pod must not run here, in the kubelet's words; null where it may. */
    public @Nullable String refusal(Pod pod) {
        var ofPod = pod.getSpec().getSecurityContext();
        boolean wanted =
                PodContainer.all(pod).stream()
                        .map(container -> profile(container.spec().getSecurityContext(), ofPod))
                        .anyMatch(profile ->
                                profile != null && !UNCONFINED.equals(profile.getType()));
        return wanted && !isEnabled()
                ? "Cannot enforce AppArmor: AppArmor is not enabled on the host"
                : null;
    }

    private boolean isEnabled() {
        try {
            return Files.readString(state).startsWith("Y");
        } catch (IOException absent) {
            return false;
        }
    }

    /** The container's own profile counts before the Pod's. */
    static @Nullable AppArmorProfile profile(
            @Nullable SecurityContext own, @Nullable PodSecurityContext ofPod) {
        if (own != null && own.getAppArmorProfile() != null) {
            return own.getAppArmorProfile();
        }
        return ofPod == null ? null : ofPod.getAppArmorProfile();
    }

    /** In the words of {@link dev.kaptan.runtime.SecurityContext#appArmorProfile()}. */
    static @Nullable String name(@Nullable AppArmorProfile profile) {
        if (profile == null) {
            return null;
        }
        return switch (profile.getType()) {
            case "Localhost" -> profile.getLocalhostProfile();
            case UNCONFINED -> "unconfined";
            default -> null;
        };
    }
}
