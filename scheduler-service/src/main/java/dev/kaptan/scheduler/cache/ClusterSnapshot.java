package dev.kaptan.scheduler.cache;

import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * An immutable view of the cluster for one Pod's scheduling cycle.
 *
 * @param nodes all Nodes, interleaved by zone
 * @param nodesByImage the number of Nodes that have each image
 * @param ownPodsByZone the number of Pods in each zone that have the same owner as the Pod being
 *     scheduled
 * @param podsWithAffinity the scheduled Pods with Pod affinity or anti-affinity terms
 * @param namespaceLabels the labels of each namespace
 */
public record ClusterSnapshot(
        NodeTable nodes,
        Map<String, Integer> nodesByImage,
        Map<String, Integer> ownPodsByZone,
        List<PodOnNode> podsWithAffinity,
        Map<String, Map<String, String>> namespaceLabels)
        implements Snapshot {

    public static final ClusterSnapshot EMPTY =
            new ClusterSnapshot(NodeTable.EMPTY, Map.of(), Map.of(), List.of(), Map.of());

    /** Returns the complete model behind the view that a plugin gets. */
    public static ClusterSnapshot of(Snapshot snapshot) {
        return (ClusterSnapshot) snapshot;
    }

    /** Returns a snapshot with these Pods removed from the Node at the given table index. */
    public ClusterSnapshot without(int index, Collection<CachedPod> gone) {
        CachedNode node = nodes.get(index);
        for (CachedPod pod : gone) {
            node = node.without(pod.uid());
        }
        var uids = gone.stream().map(CachedPod::uid).collect(Collectors.toSet());
        var staying =
                podsWithAffinity.stream().filter(one -> !uids.contains(one.pod().uid())).toList();
        return new ClusterSnapshot(
                nodes.with(index, node), nodesByImage, ownPodsByZone, staying, namespaceLabels);
    }

    /** A Pod and its Node. */
    public record PodOnNode(CachedPod pod, NodeDescription node) {}
}
