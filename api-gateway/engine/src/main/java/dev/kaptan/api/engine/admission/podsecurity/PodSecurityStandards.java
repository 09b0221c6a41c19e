package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** All Pod Security checks, in the order in which upstream reports them. */
final class PodSecurityStandards {

    private static final int NEVER = Integer.MAX_VALUE;

    /** One Pod Security check, whose rules may depend on the Kubernetes minor version. */
    interface PodCheck {
        @Nullable PodSecurityViolation check(PodSecurityView pod, int minor);
    }

    /**
     * A check and the versions it applies to.
     *
     * @param since the first minor version that has the check
     * @param replacedSince the minor version from which the restricted level replaces this check
     *     with a stricter one
     */
    private record VersionedCheck(
            PodSecurityLevel level, int since, int replacedSince, PodCheck podCheck) {

        boolean appliesTo(LevelVersion requested) {
            return requested.minor() >= since
                    && requested.level().compareTo(level) >= 0
                    && (requested.level() != PodSecurityLevel.RESTRICTED
                            || requested.minor() < replacedSince);
        }
    }

    private static final List<VersionedCheck> ENTRIES =
            List.of(
                    baseline(0, NEVER, SecurityProfileChecks::appArmor),
                    baseline(0, 22, PrivilegeChecks::capabilities),
                    baseline(0, NEVER, HostAccessChecks::namespaces),
                    baseline(0, 0, HostAccessChecks::paths),
                    baseline(0, NEVER, HostAccessChecks::ports),
                    baseline(34, NEVER, HostAccessChecks::probes),
                    baseline(0, NEVER, PrivilegeChecks::privileged),
                    baseline(0, 35, SecurityProfileChecks::procMount),
                    baseline(0, NEVER, SecurityProfileChecks::seLinux),
                    baseline(0, 19, SecurityProfileChecks::seccomp),
                    baseline(0, NEVER, SysctlCheck::check),
                    baseline(0, NEVER, HostAccessChecks::windowsProcess),
                    restricted(8, PrivilegeChecks::escalation),
                    restricted(22, PrivilegeChecks::restrictedCapabilities),
                    restricted(35, SecurityProfileChecks::maskedProcMount),
                    restricted(0, VolumeTypeCheck::check),
                    restricted(0, NonRootChecks::nonRoot),
                    restricted(23, NonRootChecks::notUserZero),
                    restricted(19, SecurityProfileChecks::restrictedSeccomp));

    private PodSecurityStandards() {}

    private static VersionedCheck baseline(int since, int replacedSince, PodCheck podCheck) {
        return new VersionedCheck(PodSecurityLevel.BASELINE, since, replacedSince, podCheck);
    }

    private static VersionedCheck restricted(int since, PodCheck podCheck) {
        return new VersionedCheck(PodSecurityLevel.RESTRICTED, since, NEVER, podCheck);
    }

    /** Returns the ways in which a Pod or Pod template violates a level. */
    static List<PodSecurityViolation> violations(LevelVersion requested, JsonNode pod) {
        if (requested.privileged()) {
            return List.of();
        }
        PodSecurityView view = PodSecurityView.of(pod);
        var violations = new ArrayList<PodSecurityViolation>();
        for (VersionedCheck versionedCheck : ENTRIES) {
            PodSecurityViolation violation =
                    versionedCheck.appliesTo(requested)
                            ? versionedCheck.podCheck().check(view, requested.minor())
                            : null;
            if (violation != null) {
                violations.add(violation);
            }
        }
        return violations;
    }
}
