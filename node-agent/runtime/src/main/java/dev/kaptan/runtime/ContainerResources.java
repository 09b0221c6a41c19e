package dev.kaptan.runtime;

import java.util.Map;

/**
 * The cgroup resources of a container.
 *
 * @param cpuShares the relative CPU weight, at least 2 (cgroup v1 scale: 1024 per CPU)
 * @param cpuQuotaMicros CPU time per period; 0 for no limit
 * @param cpuPeriodMicros the length of the period; 0 without a limit
 * @param memoryLimitBytes 0 for no limit; swap is never granted
 * @param oomScoreAdjust -1000 (killed last) to 1000 (killed first)
 * @param hugePageBytes huge page limits by page size in bytes; unlisted sizes get a limit of 0.
 *     Applied only at creation, and only with {@link RuntimeFeature#HUGE_PAGE_LIMIT}
 */
public record ContainerResources(
        long cpuShares,
        long cpuQuotaMicros,
        long cpuPeriodMicros,
        long memoryLimitBytes,
        int oomScoreAdjust,
        Map<Long, Long> hugePageBytes) {

    public ContainerResources {
        ArgumentChecks.between("cpuShares", cpuShares, 2, 262_144);
        ArgumentChecks.notNegative("cpuQuotaMicros", cpuQuotaMicros);
        ArgumentChecks.notNegative("cpuPeriodMicros", cpuPeriodMicros);
        ArgumentChecks.notNegative("memoryLimitBytes", memoryLimitBytes);
        ArgumentChecks.between("oomScoreAdjust", oomScoreAdjust, -1000, 1000);
        if (cpuQuotaMicros > 0 && cpuPeriodMicros == 0) {
            throw new IllegalArgumentException(
                    "cpuPeriodMicros must be given with cpuQuotaMicros " + cpuQuotaMicros);
        }
        hugePageBytes = Map.copyOf(hugePageBytes);
    }

    /** Creates resources without huge pages. */
    public ContainerResources(
            long cpuShares,
            long cpuQuotaMicros,
            long cpuPeriodMicros,
            long memoryLimitBytes,
            int oomScoreAdjust) {
        this(
                cpuShares,
                cpuQuotaMicros,
                cpuPeriodMicros,
                memoryLimitBytes,
                oomScoreAdjust,
                Map.of());
    }

    /** Returns the resources of a BestEffort container: no limits, minimum weight, killed first. */
    public static ContainerResources bestEffort() {
        return new ContainerResources(2, 0, 0, 0, 1000);
    }
}
