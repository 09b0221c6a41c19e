package dev.kaptan.agent.boot.config;

import dev.kaptan.agent.eviction.EvictionSettings;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.time.Duration;

/**
 * When the agent makes room on its node: the kubelet's settings, under nearly the same names, with
 * its defaults.
 *
 * @param evictionHard what must be left, or else Pods go at once; empty for never
 * @param evictionSoft what may be missing for {@code evictionSoftGracePeriod}
 * @param evictionMinimumReclaim how much more than a threshold there must be before pressure counts
 *     as gone, such as {@code nodefs.available=500Mi,imagefs.available=2Gi}
 * @param evictionMaxPodGracePeriod that Pods get because of {@code evictionSoft}
 * @param evictionPressureTransitionPeriod how long the Node shows pressure after it has gone
 * @param imageGcHighThresholdPercent of the images' disk, from which on unused ones are removed;
 *     100 for only when Pods would have to go
 * @param imageGcLowThresholdPercent down to which they are
 * @param imageMinimumGcAge that unused images reach in any case
 */
@ConfigurationProperties("kaptan.agent.room")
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
                    "set kaptan.agent.room.image-gc-low-threshold-percent to less than"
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
