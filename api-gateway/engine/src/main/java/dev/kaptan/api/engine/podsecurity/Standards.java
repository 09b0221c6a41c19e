package dev.kaptan.api.engine.podsecurity;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** All rules of the levels in the order in which upstream reports them. */
final class Standards {

    private static final int NEVER = Integer.MAX_VALUE;

    /** One rule; it may depend on the minor version that is asked for. */
    interface Rule {
        @Nullable Violation check(PodShape pod, int minor);
    }

    /**
     * @param since the first minor version that has the rule
     * @param replacedSince from which on the level restricted has a rule of its own instead
     */
    private record Entry(Level level, int since, int replacedSince, Rule rule) {

        boolean holdsFor(LevelVersion asked) {
            return asked.minor() >= since
                    && asked.level().compareTo(level) >= 0
                    && (asked.level() != Level.RESTRICTED || asked.minor() < replacedSince);
        }
    }

    private static final List<Entry> ENTRIES =
            List.of(
                    baseline(0, NEVER, ProfileRules::appArmor),
                    baseline(0, 22, PrivilegeRules::capabilities),
                    baseline(0, NEVER, HostRules::namespaces),
                    baseline(0, 0, HostRules::paths),
                    baseline(0, NEVER, HostRules::ports),
                    baseline(34, NEVER, HostRules::probes),
                    baseline(0, NEVER, PrivilegeRules::privileged),
                    baseline(0, 35, ProfileRules::procMount),
                    baseline(0, NEVER, ProfileRules::seLinux),
                    baseline(0, 19, ProfileRules::seccomp),
                    baseline(0, NEVER, SysctlRule::check),
                    baseline(0, NEVER, HostRules::windowsProcess),
                    restricted(8, PrivilegeRules::escalation),
                    restricted(22, PrivilegeRules::fewCapabilities),
                    restricted(35, ProfileRules::maskedProcMount),
                    restricted(0, VolumeRule::check),
                    restricted(0, UserRules::nonRoot),
                    restricted(23, UserRules::notUserZero),
                    restricted(19, ProfileRules::someSeccomp));

    private Standards() {}

    private static Entry baseline(int since, int replacedSince, Rule rule) {
        return new Entry(Level.BASELINE, since, replacedSince, rule);
    }

    private static Entry restricted(int since, Rule rule) {
        return new Entry(Level.RESTRICTED, since, NEVER, rule);
    }

    /**
     * What of a Pod breaks a level.
     *
     * @param pod with {@code metadata} and {@code spec}
     */
    static List<Violation> violations(LevelVersion asked, JsonNode pod) {
        if (asked.privileged()) {
            return List.of();
        }
        PodShape shape = PodShape.of(pod);
        var violations = new ArrayList<Violation>();
        for (Entry entry : ENTRIES) {
            Violation violation =
                    entry.holdsFor(asked) ? entry.rule().check(shape, asked.minor()) : null;
            if (violation != null) {
                violations.add(violation);
            }
        }
        return violations;
    }
}
