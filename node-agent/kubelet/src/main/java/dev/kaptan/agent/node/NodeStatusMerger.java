package dev.kaptan.agent.node;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Preserves the Node status fields that other writers, or other parts of the agent, have set. */
final class NodeStatusMerger {

    private NodeStatusMerger() {}

    /**
     * Copies the volume lists and extended resources from the old status into the new one. An
     * extended resource's allocatable amount equals its capacity.
     */
    static NodeStatus merge(@Nullable NodeStatus old, NodeStatus fresh) {
        if (old == null) {
            return fresh;
        }
        fresh.setVolumesAttached(old.getVolumesAttached());
        fresh.setVolumesInUse(old.getVolumesInUse());
        fresh.setCapacity(withExtendedResources(old, fresh.getCapacity()));
        fresh.setAllocatable(withExtendedResources(old, fresh.getAllocatable()));
        return fresh;
    }

    private static Map<String, Quantity> withExtendedResources(
            NodeStatus old, Map<String, Quantity> own) {
        var all = new HashMap<>(own);
        old.getCapacity()
                .forEach((name, amount) -> {
                    if (ComputeResourceAmounts.isExtended(name)) {
                        all.put(name, amount);
                    }
                });
        return all;
    }
}
