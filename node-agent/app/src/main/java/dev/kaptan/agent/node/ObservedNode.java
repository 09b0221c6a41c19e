package dev.kaptan.agent.node;

import dev.kaptan.agent.eviction.EvictionSignal.PressureCondition;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RuntimeInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the node is found to be.
 *
 * @param runtime null while the engine does not answer
 * @param failure the engine's words if it does not answer, or another reason not to be ready
 * @param diskBytes size of the file system below the data directory
 * @param hugePages bytes of them, by the names of their resources
 * @param pressures what the node runs short of
 * @param rulesFailure why the packet rules of the host are not installed; null if they are
 */
record ObservedNode(
        @Nullable RuntimeInfo runtime,
        @Nullable String failure,
        List<Image> images,
        long diskBytes,
        Map<String, Long> hugePages,
        Set<PressureCondition> pressures,
        String machineId,
        String bootId,
        @Nullable String rulesFailure) {

    ObservedNode {
        images = List.copyOf(images);
        hugePages = Map.copyOf(hugePages);
        pressures = Set.copyOf(pressures);
    }

    /** The same while Pods cannot have addresses, unless something worse is known. */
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
                        machineId,
                        bootId,
                        rulesFailure);
    }
}
