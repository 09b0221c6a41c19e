package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.device.DeviceRequirements;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Filters for Nodes where the Pod's ResourceClaims are allocated or can be allocated. */
public final class DynamicResources implements FilterPlugin {

    private static final FilterResult NOT_AVAILABLE_ON_NODE =
            FilterResult.unresolvable(DeviceRequirements.NOT_AVAILABLE_ON_NODE);

    private final DeviceLookup devices;

    public DynamicResources(DeviceLookup devices) {
        this.devices = devices;
    }

    @Override
    public String name() {
        return "DynamicResources";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        if (pod.rules().devices().isEmpty() && devices.extendedResourcesOf(pod).isEmpty()) {
            return null;
        }
        var requirements = devices.of(pod);
        return requirements.rejection() == null
                ? node -> fits(requirements, CachedNode.of(node).description())
                : new NodePredicate.RejectAll(requirements.rejection());
    }

    /** Returns false, because preempting a Pod does not free its claims' devices. */
    @Override
    public boolean dependsOnPods() {
        return false;
    }

    private static FilterResult fits(DeviceRequirements requirements, NodeDescription node) {
        if (!requirements.isAvailableOn(node)) {
            return NOT_AVAILABLE_ON_NODE;
        }
        var lack = requirements.allocationFailure().apply(node);
        return lack == null ? FilterResult.FEASIBLE : FilterResult.unresolvable(lack);
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.DEVICES_CHANGED, ClusterEvent.NODE_LABELS_CHANGED);
    }
}
