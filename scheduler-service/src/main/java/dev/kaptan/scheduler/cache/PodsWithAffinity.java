package dev.kaptan.scheduler.cache;

import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The scheduled Pods that have Pod affinity or anti-affinity terms. Affinity checks scan only these
 * instead of all Pods.
 */
final class PodsWithAffinity {

    private final Map<String, CachedPod> pods = new LinkedHashMap<>();
    private @Nullable List<ClusterSnapshot.PodOnNode> copy = List.of();

    void add(CachedPod pod) {
        if (pod.rules().podAffinity().affectsOtherPods()) {
            pods.put(pod.uid(), pod);
            copy = null;
        }
    }

    void remove(CachedPod pod) {
        if (pods.remove(pod.uid()) != null) {
            copy = null;
        }
    }

    void nodesChanged() {
        if (!pods.isEmpty()) {
            copy = null;
        }
    }

    /** Returns each of these Pods with its Node, omitting Pods whose Node is not in the map. */
    List<ClusterSnapshot.PodOnNode> on(Map<String, CachedNode> nodes) {
        List<ClusterSnapshot.PodOnNode> current = copy;
        if (current == null) {
            current = List.copyOf(joined(nodes));
            copy = current;
        }
        return current;
    }

    private List<ClusterSnapshot.PodOnNode> joined(Map<String, CachedNode> nodes) {
        var joined = new ArrayList<ClusterSnapshot.PodOnNode>(pods.size());
        for (CachedPod pod : pods.values()) {
            @Nullable CachedNode node = nodes.get(pod.nodeName());
            if (node != null) {
                joined.add(new ClusterSnapshot.PodOnNode(pod, node.description()));
            }
        }
        return joined;
    }
}
