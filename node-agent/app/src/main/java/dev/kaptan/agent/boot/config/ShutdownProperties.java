package dev.kaptan.agent.boot.config;

import dev.kaptan.agent.shutdown.HostShutdownDetector;
import dev.kaptan.agent.shutdown.ShutdownGracePeriods;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * What becomes of Pods when the agent stops: by default they go on, and the next agent adopts them.
 *
 * @param gracePeriod how long all Pods have to end before the machine goes down; zero to leave them
 *     to the container engine. The kubelet's {@code shutdownGracePeriod}
 * @param gracePeriodCriticalPods the part of it for critical Pods, which end last
 * @param gracePeriodByPodPriority in place of both: periods by the least priority of their Pods
 * @param onEveryStop whether Pods end with the agent's process, too, though the machine stays up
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
                    "set kaptan.agent.shutdown.grace-period to at least the"
                            + " grace-period-critical-pods, which is a part of it");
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

    public HostShutdownDetector machine() {
        return onEveryStop ? HostShutdownDetector::byProcess : HostShutdownDetector::bySystemd;
    }
}
