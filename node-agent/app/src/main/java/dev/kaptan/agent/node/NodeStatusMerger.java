package dev.kaptan.agent.node;

import dev.kaptan.agent.spec.ResourceAmounts;

import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** What other writers, and other parts of the agent, have in the status of the node. */
final class NodeStatusMerger {

    private NodeStatusMerger() {}

    /**
     * The fresh status with the volumes and the extended resources of the old one, which may all be
     * given away.
     */
    static NodeStatus kept(@Nullable NodeStatus old, NodeStatus fresh) {
        if (old == null) {
            return fresh;
        }
        fresh.setVolumesAttached(old.getVolumesAttached());
        fresh.setVolumesInUse(old.getVolumesInUse());
        fresh.setCapacity(with(old, fresh.getCapacity()));
        fresh.setAllocatable(with(old, fresh.getAllocatable()));
        return fresh;
    }

    private static Map<String, Quantity> with(NodeStatus old, Map<String, Quantity> own) {
        var all = new HashMap<>(own);
        old.getCapacity()
                .forEach((name, amount) -> {
                    if (ResourceAmounts.isExtended(name)) {
                        all.put(name, amount);
                    }
                });
        return all;
    }
}
