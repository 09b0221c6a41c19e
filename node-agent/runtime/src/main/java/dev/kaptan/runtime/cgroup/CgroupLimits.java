package dev.kaptan.runtime.cgroup;

/**
 * The limits of a cgroup and its descendants together. A limit of 0 means none.
 *
 * @param cpuShares the relative CPU weight, on the scale of cgroup v1: 1024 per CPU
 * @param cpuQuotaMicros CPU time per {@link #PERIOD_MICROS}
 * @param pids the number of processes and threads
 */
public record CgroupLimits(long cpuShares, long cpuQuotaMicros, long memoryBytes, long pids) {
    public static final long PERIOD_MICROS = 100_000;

    /** Returns limits that allow everything that these or the others allow. */
    public CgroupLimits widenedTo(CgroupLimits other) {
        return new CgroupLimits(
                Math.max(cpuShares, other.cpuShares),
                wider(cpuQuotaMicros, other.cpuQuotaMicros),
                wider(memoryBytes, other.memoryBytes),
                wider(pids, other.pids));
    }

    private static long wider(long one, long other) {
        return one == 0 || other == 0 ? 0 : Math.max(one, other);
    }

    /**
     * Maps the shares 2 to 262,144 to the weights 1 to 10,000 of cgroup v2, as the kubelet does.
     */
    long cpuWeight() {
        return 1 + (cpuShares - 2) * 9_999 / 262_142;
    }

    static String format(long limit, String none) {
        return limit == 0 ? none : Long.toString(limit);
    }
}
