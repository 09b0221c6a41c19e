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

/** Merges the security contexts of Pod and container; the container's fields win. */
final class SecurityContextMerger {
    private final Pod pod;
    private final PodContainer container;
    private final ImageUser imageUser;
    private final SeccompProfileLoader seccompProfiles;
    private final PodSecurityContext ofPod;
    private final io.fabric8.kubernetes.api.model.SecurityContext own;

    SecurityContextMerger(
            Pod pod, PodContainer container, Image image, SeccompProfileLoader seccompProfiles) {
        this.seccompProfiles = seccompProfiles;
        this.pod = pod;
        this.container = container;
        this.imageUser = ImageUser.parse(image.user());
        var podContext = pod.getSpec().getSecurityContext();
        ofPod = podContext == null ? new PodSecurityContext() : podContext;
        var ownContext = container.spec().getSecurityContext();
        own =
                ownContext == null
                        ? new io.fabric8.kubernetes.api.model.SecurityContext()
                        : ownContext;
    }

    SecurityContext merge() {
        var user = own.getRunAsUser() != null ? own.getRunAsUser() : ofPod.getRunAsUser();
        var group = own.getRunAsGroup() != null ? own.getRunAsGroup() : ofPod.getRunAsGroup();
        verifyNonRoot(user);
        var capabilities = own.getCapabilities();
        // Runtimes take a group only together with a user.
        var implied = user == null && group != null ? imageUser : null;
        return new SecurityContext(
                implied instanceof ImageUser.Uid(long uid) ? Long.valueOf(uid) : user,
                group,
                groups(),
                Boolean.TRUE.equals(own.getPrivileged()),
                Boolean.TRUE.equals(own.getReadOnlyRootFilesystem()),
                capabilities == null ? List.of() : capabilities.getAdd(),
                capabilities == null ? List.of() : capabilities.getDrop(),
                Boolean.FALSE.equals(own.getAllowPrivilegeEscalation()),
                seccomp(),
                AppArmorValidator.name(AppArmorValidator.profile(own, ofPod)),
                implied instanceof ImageUser.Name(String name) ? name : null);
    }

    private List<Long> groups() {
        var groups = new ArrayList<Long>(ofPod.getSupplementalGroups());
        if (ofPod.getFsGroup() != null) {
            groups.add(ofPod.getFsGroup());
        }
        return groups;
    }

    private void verifyNonRoot(@Nullable Long user) {
        var nonRoot =
                own.getRunAsNonRoot() != null ? own.getRunAsNonRoot() : ofPod.getRunAsNonRoot();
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
            case ImageUser.Uid _ -> {}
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

    /** The engine's own profile unless the Pod asks for another, or for none. */
    private @Nullable String seccomp() {
        SeccompProfile profile =
                own.getSeccompProfile() != null
                        ? own.getSeccompProfile()
                        : ofPod.getSeccompProfile();
        if (profile == null || "RuntimeDefault".equals(profile.getType())) {
            return null;
        }
        if ("Unconfined".equals(profile.getType())) {
            return "unconfined";
        }
        return seccompProfiles.read(profile.getLocalhostProfile());
    }
}
