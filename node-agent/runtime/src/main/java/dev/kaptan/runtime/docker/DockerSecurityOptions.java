package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.HostConfig;

import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.adapter.LinuxCapabilities;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Translates a security context to the Docker Engine API. */
final class DockerSecurityOptions {
    /** Volumes have no SELinux labels, so a confined container could not read them. */
    static final String NO_SELINUX = "label=disable";

    private DockerSecurityOptions() {}

    static Optional<String> user(SecurityContext security) {
        var group = security.runAsGroup() == null ? "" : ":" + security.runAsGroup();
        return Optional.ofNullable(security.runAsUser())
                .map(String::valueOf)
                .or(() -> Optional.ofNullable(security.runAsUsername()))
                .map(user -> user + group);
    }

    static void apply(HostConfig config, SecurityContext security) {
        config.withPrivileged(security.privileged())
                .withReadonlyRootfs(security.readOnlyRootFilesystem())
                .withCapAdd(capabilities(security.capabilitiesAdd()))
                .withCapDrop(capabilities(security.capabilitiesDrop()))
                .withGroupAdd(security.supplementalGroups().stream().map(String::valueOf).toList())
                .withSecurityOpts(options(security));
    }

    static List<String> options(SecurityContext security) {
        var options = new ArrayList<>(List.of(NO_SELINUX));
        if (security.noNewPrivileges()) {
            options.add("no-new-privileges");
        }
        if (security.seccompProfile() != null) {
            options.add("seccomp=" + security.seccompProfile());
        }
        if (security.appArmorProfile() != null) {
            options.add("apparmor=" + security.appArmorProfile());
        }
        return options;
    }

    private static Capability[] capabilities(List<String> names) {
        return names.stream().map(LinuxCapabilities::named).toArray(Capability[]::new);
    }
}
