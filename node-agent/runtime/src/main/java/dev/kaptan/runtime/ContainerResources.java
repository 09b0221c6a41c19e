package dev.kaptan.runtime;

import java.util.Map;

/**
 * What a container may use.
 * @param cpuShares weight among its siblings, at least 2 (cgroup v1 scale: 1024 a CPU)
 * @param cpuQuotaMicros CPU time for each period, 0 for no limit
 * @param cpuPeriodMicros length of the period, 0 with no limit
 * @param memoryLimitBytes 0 for no limit; swap is never granted
 * @param oomScoreAdjust -1000 (killed last) to 1000 (killed first)
 * @param hugePageBytes limits on huge pages by the size of a page in bytes; 0 for sizes that are missing. Set once, and only where the engine has {@link RuntimeFeature#HUGE_PAGE_LIMIT}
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

    /** Without huge pages. */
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

    /** No limits, least weight, killed first: what a best-effort container gets. */
    public static ContainerResources bestEffort() {
        return new ContainerResources(2, 0, 0, 0, 1000);
    }
}
