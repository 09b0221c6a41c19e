package dev.kaptan.api.engine.admission.podsecurity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** All rules of the levels in the order in which upstream reports them. */
final class PodSecurityStandards {

    private static final int NEVER = Integer.MAX_VALUE;

    /** One rule; it may depend on the minor version that is asked for. */
    interface PodCheck {
        @Nullable PodSecurityViolation check(PodSecurityView pod, int minor);
    }

    /**
     * @param since the first minor version that has the rule
     * @param replacedSince from which on the level restricted has a rule of its own instead
     */
    private record VersionedCheck(PodSecurityLevel level, int since, int replacedSince, PodCheck rule) {

        boolean holdsFor(LevelVersion asked) {
            return asked.minor() >= since
                    && asked.level().compareTo(level) >= 0
                    && (asked.level() != PodSecurityLevel.RESTRICTED || asked.minor() < replacedSince);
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
                    restricted(22, PrivilegeChecks::fewCapabilities),
                    restricted(35, SecurityProfileChecks::maskedProcMount),
                    restricted(0, VolumeTypeCheck::check),
                    restricted(0, NonRootChecks::nonRoot),
                    restricted(23, NonRootChecks::notUserZero),
                    restricted(19, SecurityProfileChecks::someSeccomp));

    private PodSecurityStandards() {}

    private static VersionedCheck baseline(int since, int replacedSince, PodCheck rule) {
        return new VersionedCheck(PodSecurityLevel.BASELINE, since, replacedSince, rule);
    }

    private static VersionedCheck restricted(int since, PodCheck rule) {
        return new VersionedCheck(PodSecurityLevel.RESTRICTED, since, NEVER, rule);
    }

    /**
     * What of a Pod breaks a level.
     *
     * @param pod with {@code metadata} and {@code spec}
     */
    static List<PodSecurityViolation> violations(LevelVersion asked, JsonNode pod) {
        if (asked.privileged()) {
            return List.of();
        }
        PodSecurityView shape = PodSecurityView.of(pod);
        var violations = new ArrayList<PodSecurityViolation>();
        for (VersionedCheck entry : ENTRIES) {
            PodSecurityViolation violation =
                    entry.holdsFor(asked) ? entry.rule().check(shape, asked.minor()) : null;
            if (violation != null) {
                violations.add(violation);
            }
        }
        return violations;
    }
}
