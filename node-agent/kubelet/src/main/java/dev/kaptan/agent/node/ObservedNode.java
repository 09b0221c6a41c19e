package dev.kaptan.agent.node;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RuntimeInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The observed state of the node.
 *
 * @param runtime the runtime's information; null while the runtime is unreachable
 * @param failure the runtime's error, or another reason the node is not ready
 * @param diskBytes size of the file system that holds the data directory
 * @param hugePages huge page bytes by resource name
 * @param pressures the node's pressure conditions
 * @param rulesFailure why the host's nftables rules are not installed; null if they are
 */
record ObservedNode(
        @Nullable RuntimeInfo runtime,
        @Nullable String failure,
        List<Image> images,
        long diskBytes,
        Map<String, Long> hugePages,
        Set<PressureCondition> pressures,
        String hostId,
        String bootId,
        @Nullable NetworkRulesProblem rulesFailure) {

    ObservedNode {
        images = List.copyOf(images);
        hugePages = Map.copyOf(hugePages);
        pressures = Set.copyOf(pressures);
    }

    /**
     * Returns a copy that is not ready because the Pod network is not ready. An existing failure
     * takes precedence.
     */
    ObservedNode withoutNetwork(String why) {
        return failure != null
                ? this
                : new ObservedNode(
                        runtime,
                        "container runtime network not ready: NetworkReady=false"
                                + " reason:NetworkPluginNotReady message:"
                                + why,
                        images,
                        diskBytes,
                        hugePages,
                        pressures,
                        hostId,
                        bootId,
                        rulesFailure);
    }
}
