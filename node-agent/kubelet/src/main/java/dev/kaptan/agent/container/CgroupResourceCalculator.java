package dev.kaptan.agent.container;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.client.resource.PodQos;
import dev.kaptan.helpers.resource.QosClass;
import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.cgroup.CgroupLimits;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts requests and limits to cgroup settings, using upstream's formulas. */
public final class CgroupResourceCalculator {
    private static final long SHARES_PER_CPU = 1024;
    private static final long MIN_SHARES = 2;
    private static final long MAX_SHARES = 262_144;
    private static final long PERIOD_MICROS = CgroupLimits.PERIOD_MICROS;
    private static final long MIN_QUOTA_MICROS = 1_000;
    private static final int GUARANTEED_OOM_SCORE = -997;
    private static final int BEST_EFFORT_OOM_SCORE = 1000;

    private static final String HUGE_PAGES = "hugepages-";

    private CgroupResourceCalculator() {}

    /**
     * Computes the cgroup settings of a container.
     *
     * @param nodeMemory the node's memory in bytes
     */
    public static ContainerResources of(Pod pod, PodContainer container, long nodeMemory) {
        var requests = map(container, true);
        var ownLimits = map(container, false);
        var limits = container.effectiveLimits();
        long cpuLimit = milli(limits.get("cpu"));
        long cpuRequest = milli(requests.getOrDefault("cpu", limits.get("cpu")));
        long memoryLimit = bytes(limits.get("memory"));
        long memoryRequest = bytes(requests.getOrDefault("memory", ownLimits.get("memory")));
        return new ContainerResources(
                shares(cpuRequest),
                quota(cpuLimit),
                cpuLimit == 0 ? 0 : PERIOD_MICROS,
                memoryLimit,
                PodAccessors.isNodeCritical(pod)
                        ? GUARANTEED_OOM_SCORE
                        : oomScore(PodQos.of(pod), memoryRequest, nodeMemory),
                hugePages(limits));
    }

    /**
     * Computes the limits of a Pod's cgroup.
     *
     * @param pids the limit on its processes; 0 for none
     */
    public static CgroupLimits of(PodResources pod, long pids) {
        return new CgroupLimits(
                shares(pod.requests().cpuMillis()),
                quota(pod.limits().cpuMillis()),
                pod.limits().memoryBytes(),
                pids);
    }

    /** Returns the huge page limits in bytes, keyed by page size. */
    private static Map<Long, Long> hugePages(Map<String, Quantity> limits) {
        return limits.entrySet().stream()
                .filter(limit -> limit.getKey().startsWith(HUGE_PAGES))
                .collect(
                        Collectors.toMap(
                                limit ->
                                        bytes(
                                                Quantity.parse(
                                                        limit.getKey()
                                                                .substring(HUGE_PAGES.length()))),
                                limit -> bytes(limit.getValue()),
                                Long::sum));
    }

    /** Converts a CPU request in millicores. */
    public static long shares(long milli) {
        return Math.clamp(milli * SHARES_PER_CPU / 1000, MIN_SHARES, MAX_SHARES);
    }

    private static long quota(long milli) {
        return milli == 0 ? 0 : Math.max(MIN_QUOTA_MICROS, milli * PERIOD_MICROS / 1000);
    }

    /** Returns the {@code oom_score_adj}. For Burstable Pods, a larger memory request lowers it. */
    static int oomScore(QosClass qos, long memoryRequest, long nodeMemory) {
        return switch (qos) {
            case GUARANTEED -> GUARANTEED_OOM_SCORE;
            case BEST_EFFORT -> BEST_EFFORT_OOM_SCORE;
            case BURSTABLE ->
                    (int)
                            Math.clamp(
                                    BEST_EFFORT_OOM_SCORE - 1000 * memoryRequest / nodeMemory,
                                    1000 + GUARANTEED_OOM_SCORE,
                                    BEST_EFFORT_OOM_SCORE - 1);
        };
    }

    private static Map<String, Quantity> map(PodContainer container, boolean requests) {
        var resources = container.spec().getResources();
        if (resources == null) {
            return Map.of();
        }
        var map = requests ? resources.getRequests() : resources.getLimits();
        return map == null ? Map.of() : map;
    }

    private static long milli(@Nullable Quantity quantity) {
        return rounded(quantity, BigDecimal.valueOf(1000));
    }

    private static long bytes(@Nullable Quantity quantity) {
        return rounded(quantity, BigDecimal.ONE);
    }

    private static long rounded(@Nullable Quantity quantity, BigDecimal unit) {
        return quantity == null
                ? 0
                : Quantity.getAmountInBytes(quantity)
                        .multiply(unit)
                        .setScale(0, RoundingMode.CEILING)
                        .longValue();
    }
}
