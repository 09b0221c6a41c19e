package dev.kaptan.agent.config;

import dev.kaptan.agent.shutdown.HostShutdownDetector;
import dev.kaptan.agent.shutdown.ShutdownGracePeriods;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Graceful node shutdown settings. By default, Pods keep running when the agent stops, and the
 * agent adopts them when it restarts.
 *
 * @param gracePeriod total time for Pods to terminate before the host shuts down (the kubelet's
 *     {@code shutdownGracePeriod}); zero leaves stopping them to the container engine
 * @param gracePeriodCriticalPods the part of {@code gracePeriod} reserved for critical Pods, which
 *     terminate last
 * @param gracePeriodByPodPriority grace periods by minimum Pod priority, as an alternative to the
 *     two settings above
 * @param onEveryStop whether Pods also terminate when the agent process exits while the host stays
 *     up
 */
@ConfigurationProperties("kaptan.agent.shutdown")
public record ShutdownProperties(
        @DefaultValue("0s") Duration gracePeriod,
        @DefaultValue("0s") Duration gracePeriodCriticalPods,
        @DefaultValue Map<Integer, Duration> gracePeriodByPodPriority,
        @DefaultValue("false") boolean onEveryStop) {

    public ShutdownProperties {
        gracePeriodByPodPriority = Map.copyOf(gracePeriodByPodPriority);
        if (gracePeriod.isNegative()
                || gracePeriodCriticalPods.isNegative()
                || gracePeriodCriticalPods.compareTo(gracePeriod) > 0) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.shutdown.grace-period to at least grace-period-critical-pods,"
                            + " which it includes");
        }
        if (!gracePeriodByPodPriority.isEmpty() && !gracePeriod.isZero()) {
            throw new IllegalArgumentException(
                    "set either kaptan.agent.shutdown.grace-period or"
                            + " grace-period-by-pod-priority, not both");
        }
    }

    public ShutdownGracePeriods periods() {
        return gracePeriodByPodPriority.isEmpty()
                ? ShutdownGracePeriods.of(gracePeriod, gracePeriodCriticalPods)
                : new ShutdownGracePeriods(new TreeMap<>(gracePeriodByPodPriority));
    }

    public HostShutdownDetector shutdownDetector() {
        return onEveryStop ? HostShutdownDetector::byProcess : HostShutdownDetector::bySystemd;
    }
}
