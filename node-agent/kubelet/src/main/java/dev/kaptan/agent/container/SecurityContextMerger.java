package dev.kaptan.agent.container;

import dev.kaptan.agent.reference.PodConfigException;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.adapter.LinuxCapabilities;

import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SeccompProfile;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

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

    SecurityContext merge(List<Long> volumeGroups) {
        var user =
                containerContext.getRunAsUser() != null
                        ? containerContext.getRunAsUser()
                        : podSecurity.getRunAsUser();
        var group =
                containerContext.getRunAsGroup() != null
                        ? containerContext.getRunAsGroup()
                        : podSecurity.getRunAsGroup();
        verifyNonRoot(user);
        var capabilities =
                Objects.requireNonNullElseGet(
                        containerContext.getCapabilities(), Capabilities::new);
        var dropped = dropped(capabilities);
        // The kubelet passes the image's user without its group, so the runtime takes the group
        // from /etc/passwd.
        var implied = user == null ? imageUser : null;
        return new SecurityContext(
                implied instanceof ImageUser.Uid(long uid) ? Long.valueOf(uid) : user,
                group,
                groups(volumeGroups),
                Boolean.TRUE.equals(containerContext.getPrivileged()),
                Boolean.TRUE.equals(containerContext.getReadOnlyRootFilesystem()),
                added(capabilities, dropped),
                dropped,
                Boolean.FALSE.equals(containerContext.getAllowPrivilegeEscalation()),
                seccomp(),
                AppArmorValidator.name(AppArmorValidator.profile(containerContext, podSecurity)),
                implied instanceof ImageUser.Name(String name) ? name : null,
                "Unmasked".equals(containerContext.getProcMount()),
                "Strict".equals(podSecurity.getSupplementalGroupsPolicy()));
    }

    /** Like containerd, ignores unknown names and those with a prefix, and lets a drop win. */
    private static List<String> added(Capabilities capabilities, List<String> dropped) {
        return capabilities.getAdd().stream()
                .map(name -> name.toUpperCase(Locale.ROOT))
                .filter(name -> LinuxCapabilities.exists(name) && !dropped.contains(name))
                .toList();
    }

    /** Unlike containerd, accepts the prefix, so that no capability stays by mistake. */
    private static List<String> dropped(Capabilities capabilities) {
        return capabilities.getDrop().stream()
                .map(name -> name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", ""))
                .filter(LinuxCapabilities::exists)
                .toList();
    }

    private List<Long> groups(List<Long> volumeGroups) {
        var groups = new LinkedHashSet<Long>();
        if (podSecurity.getFsGroup() != null) {
            groups.add(podSecurity.getFsGroup());
        }
        groups.addAll(podSecurity.getSupplementalGroups());
        groups.addAll(volumeGroups);
        return List.copyOf(groups);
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
