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
 * Checks that the host's kernel can enforce a Pod's AppArmor profiles.
 *
 * @param state the path of {@code /sys/module/apparmor/parameters/enabled}
 */
public record AppArmorValidator(Path state) {
    /** The status reason of rejected Pods. */
    public static final String REASON = "AppArmor";

    private static final String UNCONFINED = "Unconfined";

    /** Returns the kubelet's rejection message, or null if the Pod may run. */
    public @Nullable String rejectionMessage(Pod pod) {
        var podContext = pod.getSpec().getSecurityContext();
        boolean desired =
                PodContainer.all(pod).stream()
                        .map(container ->
                                profile(container.spec().getSecurityContext(), podContext))
                        .anyMatch(profile ->
                                profile != null && !UNCONFINED.equals(profile.getType()));
        return desired && !isEnabled()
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

    /** Returns the container's AppArmor profile, or the Pod's if the container sets none. */
    static @Nullable AppArmorProfile profile(
            @Nullable SecurityContext own, @Nullable PodSecurityContext podContext) {
        if (own != null && own.getAppArmorProfile() != null) {
            return own.getAppArmorProfile();
        }
        return podContext == null ? null : podContext.getAppArmorProfile();
    }

    /**
     * Returns the profile name in the format of {@link
     * dev.kaptan.runtime.SecurityContext#appArmorProfile()}.
     */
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
