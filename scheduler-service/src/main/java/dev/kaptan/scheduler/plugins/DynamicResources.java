package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.device.DeviceRequirements;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Wants a Node where the Pod's ResourceClaims have their devices, or can get them. */
public final class DynamicResources implements FilterPlugin {

    private static final FilterResult ELSEWHERE = FilterResult.unresolvable(DeviceRequirements.ELSEWHERE);

    private final DeviceLookup devices;

    public DynamicResources(DeviceLookup devices) {
        this.devices = devices;
    }

    @Override
    public String name() {
        return "DynamicResources";
    }

    @Override
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        if (pod.rules().devices().isEmpty()) {
            return null;
        }
        var demand = devices.of(pod);
        return demand.refusal() == null
                ? node -> fits(demand, node.description())
                : new NodePredicate.RejectAll(demand.refusal());
    }

    /** Devices go with claims, which outlive the Pods that preemption would end. */
    @Override
    public boolean countsPods() {
        return false;
    }

    private static FilterResult fits(DeviceRequirements demand, NodeDescription node) {
        if (!demand.reachableFrom(node)) {
            return ELSEWHERE;
        }
        var lack = demand.lack().apply(node);
        return lack == null ? FilterResult.FEASIBLE : FilterResult.unresolvable(lack);
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.DEVICES_CHANGED, ClusterEvent.NODE_LABELS_CHANGED);
    }
}
