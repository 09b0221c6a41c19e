package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.volume.CsiVolumeLimitLookup;
import dev.kaptan.scheduler.volume.VolumeLookup;

import java.util.List;
import java.util.Set;

/** The default plugins, in upstream's order. */
public final class StandardPlugins {

    private StandardPlugins() {}

    /** Returns the filters for a cluster without PersistentVolumeClaims. */
    public static List<FilterPlugin> filters() {
        return filters(VolumeLookup.NONE);
    }

    /** Returns the filters for a cluster without CSI drivers. */
    public static List<FilterPlugin> filters(VolumeLookup volumes) {
        return filters(volumes, CsiVolumeLimitLookup.NONE);
    }

    /** Returns the filters for a cluster without ResourceClaims. */
    public static List<FilterPlugin> filters(VolumeLookup volumes, CsiVolumeLimitLookup limits) {
        return filters(volumes, limits, DeviceLookup.NONE);
    }

    public static List<FilterPlugin> filters(
            VolumeLookup volumes, CsiVolumeLimitLookup limits, DeviceLookup devices) {
        return List.of(
                new NodeUnschedulable(),
                new NodeName(),
                new NodeReady(),
                new TaintToleration(),
                new NodeAffinity(),
                new NodePorts(),
                new NodeResourcesFit(Set.of(), devices),
                new VolumeRestrictions(volumes),
                new NodeVolumeLimits(limits),
                new VolumeBinding(volumes),
                new PodTopologySpread(),
                new InterPodAffinity(),
                new DynamicResources(devices),
                new NodeDeclaredFeatures());
    }

    public static List<ScorePlugin> scores() {
        return List.of(
                new TaintTolerationScore(),
                new NodeAffinityScore(),
                new DefaultTopologySpreadScore(),
                new PodTopologySpreadScore(),
                new InterPodAffinityScore(),
                new LeastAllocated(),
                new BalancedAllocation(),
                new ImageLocality());
    }
}
