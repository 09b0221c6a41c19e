package dev.kaptan.runtime;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.Stream;

/**
 * The security settings of a container's processes.
 *
 * @param runAsUser null for the image's user
 * @param runAsGroup null for the group of the image's user; requires {@code runAsUser} or {@code
 *     runAsUsername}
 * @param capabilitiesAdd without the {@code CAP_} prefix
 * @param capabilitiesDrop without the {@code CAP_} prefix
 * @param seccompProfile {@code unconfined}, the JSON text of a profile, or null for the engine's
 *     default
 * @param appArmorProfile {@code unconfined}, the name of a profile loaded on the host, or null for
 *     the engine's default
 * @param runAsUsername a user from the image's {@code /etc/passwd}, used if {@code runAsUser} is
 *     null
 * @param unmaskedProc whether no paths of {@code /proc} and {@code /sys} are masked or made
 *     read-only; only in a user namespace
 * @param strictGroups whether the user's memberships in the image's {@code /etc/group} are ignored;
 *     requires {@link RuntimeFeature#SUPPLEMENTAL_GROUPS_POLICY}
 */
public record SecurityContext(
        @Nullable Long runAsUser,
        @Nullable Long runAsGroup,
        List<Long> supplementalGroups,
        boolean privileged,
        boolean readOnlyRootFilesystem,
        List<String> capabilitiesAdd,
        List<String> capabilitiesDrop,
        boolean noNewPrivileges,
        @Nullable String seccompProfile,
        @Nullable String appArmorProfile,
        @Nullable String runAsUsername,
        boolean unmaskedProc,
        boolean strictGroups) {

    public SecurityContext {
        supplementalGroups = List.copyOf(supplementalGroups);
        capabilitiesAdd = List.copyOf(capabilitiesAdd);
        capabilitiesDrop = List.copyOf(capabilitiesDrop);
        if (runAsGroup != null && runAsUser == null && runAsUsername == null) {
            throw new IllegalArgumentException(
                    "runAsUser must be given with runAsGroup " + runAsGroup);
        }
    }

    /** Creates a context with the engine's default AppArmor profile, if it has one. */
    public SecurityContext(
            @Nullable Long runAsUser,
            @Nullable Long runAsGroup,
            List<Long> supplementalGroups,
            boolean privileged,
            boolean readOnlyRootFilesystem,
            List<String> capabilitiesAdd,
            List<String> capabilitiesDrop,
            boolean noNewPrivileges,
            @Nullable String seccompProfile) {
        this(
                runAsUser,
                runAsGroup,
                supplementalGroups,
                privileged,
                readOnlyRootFilesystem,
                capabilitiesAdd,
                capabilitiesDrop,
                noNewPrivileges,
                seccompProfile,
                null,
                null,
                false,
                false);
    }

    SecurityContext withoutDefault(String capability) {
        if (privileged || capabilitiesAdd.contains(capability) || capabilitiesAdd.contains("ALL")) {
            return this;
        }
        return new SecurityContext(
                runAsUser,
                runAsGroup,
                supplementalGroups,
                privileged,
                readOnlyRootFilesystem,
                capabilitiesAdd,
                Stream.concat(capabilitiesDrop.stream(), Stream.of(capability)).distinct().toList(),
                noNewPrivileges,
                seccompProfile,
                appArmorProfile,
                runAsUsername,
                unmaskedProc,
                strictGroups);
    }

    /** Returns a security context with the container engine's defaults. */
    public static SecurityContext plain() {
        return new SecurityContext(
                null, null, List.of(), false, false, List.of(), List.of(), false, null);
    }
}
