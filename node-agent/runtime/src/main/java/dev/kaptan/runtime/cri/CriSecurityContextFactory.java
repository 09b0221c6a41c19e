package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.Capability;
import dev.kaptan.cri.api.Cri.Int64Value;
import dev.kaptan.cri.api.Cri.LinuxContainerSecurityContext;
import dev.kaptan.cri.api.Cri.NamespaceOption;
import dev.kaptan.cri.api.Cri.SecurityProfile;
import dev.kaptan.cri.api.Cri.SecurityProfile.ProfileType;
import dev.kaptan.cri.api.Cri.SupplementalGroupsPolicy;
import dev.kaptan.runtime.SecurityContext;
import dev.kaptan.runtime.adapter.ContainerDefaults;
import dev.kaptan.runtime.adapter.LinuxCapabilities;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;

/** Translates a security context to the CRI. */
final class CriSecurityContextFactory {

    private static final String UNCONFINED = "unconfined";

    private CriSecurityContextFactory() {}

    /**
     * Builds the CRI security context of a container.
     *
     * @param profile the file of a custom seccomp profile, if any
     */
    static LinuxContainerSecurityContext of(
            SecurityContext security, NamespaceOption namespaces, @Nullable Path profile) {
        var context =
                LinuxContainerSecurityContext.newBuilder()
                        .setNamespaceOptions(namespaces)
                        .setPrivileged(security.privileged())
                        .setReadonlyRootfs(security.readOnlyRootFilesystem())
                        .setNoNewPrivs(security.noNewPrivileges())
                        .addAllSupplementalGroups(security.supplementalGroups())
                        .setCapabilities(
                                Capability.newBuilder()
                                        .addAllAddCapabilities(names(security.capabilitiesAdd()))
                                        .addAllDropCapabilities(names(security.capabilitiesDrop())))
                        .setSeccomp(seccomp(security, profile));
        if (security.strictGroups()) {
            context.setSupplementalGroupsPolicy(SupplementalGroupsPolicy.Strict);
        }
        if (security.appArmorProfile() != null) {
            context.setApparmor(appArmor(security.appArmorProfile()));
        }
        if (security.runAsUser() != null) {
            context.setRunAsUser(number(security.runAsUser()));
        } else if (security.runAsUsername() != null) {
            context.setRunAsUsername(security.runAsUsername());
        }
        if (security.runAsGroup() != null) {
            context.setRunAsGroup(number(security.runAsGroup()));
        }
        if (!security.privileged() && !security.unmaskedProc()) {
            context.addAllMaskedPaths(ContainerDefaults.MASKED_PATHS)
                    .addAllReadonlyPaths(ContainerDefaults.READ_ONLY_PATHS);
        }
        return context.build();
    }

    private static List<String> names(List<String> capabilities) {
        return capabilities.stream().map(name -> LinuxCapabilities.named(name).name()).toList();
    }

    private static Int64Value number(long value) {
        return Int64Value.newBuilder().setValue(value).build();
    }

    private static SecurityProfile appArmor(String name) {
        return name.equals(UNCONFINED)
                ? SecurityProfile.newBuilder().setProfileType(ProfileType.Unconfined).build()
                : SecurityProfile.newBuilder()
                        .setProfileType(ProfileType.Localhost)
                        .setLocalhostRef(name)
                        .build();
    }

    private static SecurityProfile seccomp(SecurityContext security, @Nullable Path profile) {
        var seccomp = SecurityProfile.newBuilder();
        if (profile != null) {
            return seccomp.setProfileType(ProfileType.Localhost)
                    .setLocalhostRef(profile.toString())
                    .build();
        }
        return seccomp.setProfileType(
                        UNCONFINED.equals(security.seccompProfile())
                                ? ProfileType.Unconfined
                                : ProfileType.RuntimeDefault)
                .build();
    }
}
