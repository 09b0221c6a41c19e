package dev.kaptan.agent.config;

import dev.kaptan.agent.eviction.EvictionSettings;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.time.Duration;

/**
 * Eviction and image garbage collection settings, with nearly the kubelet's names and with its
 * defaults.
 *
 * @param evictionHard thresholds below which Pods are evicted immediately; empty to disable
 * @param evictionSoft thresholds that may be crossed for up to {@code evictionSoftGracePeriod}
 * @param evictionSoftGracePeriod how long a soft threshold may be crossed
 * @param evictionMinimumReclaim the margin above a threshold that ends the pressure, such as {@code
 *     nodefs.available=500Mi,imagefs.available=2Gi}
 * @param evictionMaxPodGracePeriod the grace period of Pods evicted for {@code evictionSoft}
 * @param evictionPressureTransitionPeriod how long the Node keeps reporting pressure after it has
 *     ended
 * @param imageGcHighThresholdPercent usage of the image file system at which unused images are
 *     removed; 100 to remove them below three times the eviction threshold
 * @param imageGcLowThresholdPercent usage down to which images are removed
 * @param imageMinimumGcAge minimum age of an unused image before it is removed
 */
@ConfigurationProperties("kaptan.agent.node-pressure")
public record EvictionProperties(
        @DefaultValue(
                        "memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%,imagefs.inodesFree<5%")
                String evictionHard,
        @DefaultValue("") String evictionSoft,
        @DefaultValue("90s") Duration evictionSoftGracePeriod,
        @DefaultValue("") String evictionMinimumReclaim,
        @DefaultValue("0s") Duration evictionMaxPodGracePeriod,
        @DefaultValue("5m") Duration evictionPressureTransitionPeriod,
        @DefaultValue("85") int imageGcHighThresholdPercent,
        @DefaultValue("80") int imageGcLowThresholdPercent,
        @DefaultValue("2m") Duration imageMinimumGcAge) {

    public EvictionProperties {
        if (imageGcLowThresholdPercent >= imageGcHighThresholdPercent
                || imageGcLowThresholdPercent < 0
                || imageGcHighThresholdPercent > 100) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.node-pressure.image-gc-low-threshold-percent to less than"
                            + " image-gc-high-threshold-percent, both between 0 and 100");
        }
    }

    public EvictionSettings pressure() {
        return new EvictionSettings(
                evictionHard,
                evictionSoft,
                evictionSoftGracePeriod,
                evictionMinimumReclaim,
                evictionMaxPodGracePeriod,
                evictionPressureTransitionPeriod);
    }
}
