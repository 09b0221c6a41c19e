package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.SecurityContext;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SeccompProfile;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Merges the security contexts of a Pod and a container; the container's fields take precedence.
 */
final class SecurityContextMerger {
    private final Pod pod;
    private final PodContainer container;
    private final ImageUser imageUser;
    private final SeccompProfileLoader seccompProfiles;
    private final PodSecurityContext podSecurity;
    private final io.fabric8.kubernetes.api.model.SecurityContext containerContext;

    SecurityContextMerger(
            Pod pod, PodContainer container, Image image, SeccompProfileLoader seccompProfiles) {
        this.seccompProfiles = seccompProfiles;
        this.pod = pod;
        this.container = container;
        this.imageUser = ImageUser.parse(image.user());
        var podContext = pod.getSpec().getSecurityContext();
        podSecurity = podContext == null ? new PodSecurityContext() : podContext;
        var ownContext = container.spec().getSecurityContext();
        containerContext =
                ownContext == null
                        ? new io.fabric8.kubernetes.api.model.SecurityContext()
                        : ownContext;
    }

    SecurityContext merge() {
        var user =
                containerContext.getRunAsUser() != null
                        ? containerContext.getRunAsUser()
                        : podSecurity.getRunAsUser();
        var group =
                containerContext.getRunAsGroup() != null
                        ? containerContext.getRunAsGroup()
                        : podSecurity.getRunAsGroup();
        verifyNonRoot(user);
        var capabilities = containerContext.getCapabilities();
        // If only runAsGroup is set, uses the image's user, because runtimes reject a group without
        // a user.
        var implied = user == null && group != null ? imageUser : null;
        return new SecurityContext(
                implied instanceof ImageUser.Uid(long uid) ? Long.valueOf(uid) : user,
                group,
                groups(),
                Boolean.TRUE.equals(containerContext.getPrivileged()),
                Boolean.TRUE.equals(containerContext.getReadOnlyRootFilesystem()),
                capabilities == null ? List.of() : capabilities.getAdd(),
                capabilities == null ? List.of() : capabilities.getDrop(),
                Boolean.FALSE.equals(containerContext.getAllowPrivilegeEscalation()),
                seccomp(),
                AppArmorValidator.name(AppArmorValidator.profile(containerContext, podSecurity)),
                implied instanceof ImageUser.Name(String name) ? name : null,
                "Unmasked".equals(containerContext.getProcMount()));
    }

    private List<Long> groups() {
        var groups = new ArrayList<Long>(podSecurity.getSupplementalGroups());
        if (podSecurity.getFsGroup() != null) {
            groups.add(podSecurity.getFsGroup());
        }
        return groups;
    }

    private void verifyNonRoot(@Nullable Long user) {
        var nonRoot =
                containerContext.getRunAsNonRoot() != null
                        ? containerContext.getRunAsNonRoot()
                        : podSecurity.getRunAsNonRoot();
        if (!Boolean.TRUE.equals(nonRoot)) {
            return;
        }
        if (user != null) {
            if (user == 0) {
                throw violation("container's runAsUser breaks non-root policy");
            }
            return;
        }
        switch (imageUser) {
            case ImageUser.Name(String name) ->
                    throw violation(
                            "container has runAsNonRoot and image has non-numeric user (%s), cannot verify user is non-root"
                                    .formatted(name));
            case ImageUser.Uid(long uid) when uid == 0 ->
                    throw violation("container has runAsNonRoot and image will run as root");
            case ImageUser.Uid(long uid) when uid < 0 || uid > Integer.MAX_VALUE ->
                    throw violation(
                            "container has runAsNonRoot and image has an invalid user id (%d). (Must be 1-%d)"
                                    .formatted(uid, Integer.MAX_VALUE));
            case ImageUser.Uid valid -> {}
        }
    }

    private PodConfigException violation(String message) {
        return PodConfigException.of(
                "%s (pod: \"%s_%s(%s)\", container: %s)"
                        .formatted(
                                message,
                                pod.getMetadata().getName(),
                                pod.getMetadata().getNamespace(),
                                pod.getMetadata().getUid(),
                                container.name()));
    }

    /**
     * Returns the container's seccomp profile: its JSON text, "unconfined", or null for the runtime
     * default.
     */
    private @Nullable String seccomp() {
        SeccompProfile profile =
                containerContext.getSeccompProfile() != null
                        ? containerContext.getSeccompProfile()
                        : podSecurity.getSeccompProfile();
        if (profile == null) {
            return seccompProfiles.confinesByDefault() ? null : "unconfined";
        }
        if ("RuntimeDefault".equals(profile.getType())) {
            return null;
        }
        if ("Unconfined".equals(profile.getType())) {
            return "unconfined";
        }
        return seccompProfiles.read(profile.getLocalhostProfile());
    }
}
