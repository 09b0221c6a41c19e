package dev.kaptan.scheduler.cache;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Caches Nodes, the Pods bound to them and assumed Pods (upstream's scheduler {@code Cache}).
 *
 * <p>An assumed Pod counts as bound until the API server confirms it, reports it on another Node,
 * or its binding fails. Assumptions never expire, because a late binding could otherwise overcommit
 * the Node.
 *
 * <p>Thread-safe. Every call takes microseconds.
 */
public final class SchedulerCache {

    private final Map<String, CachedNode> nodes = new LinkedHashMap<>();
    private final Map<String, Integer> slots = new HashMap<>();

    /** All bound and assumed Pods, by UID. */
    private final Map<String, CachedPod> placed = new HashMap<>();

    private final Set<String> assumed = new HashSet<>();

    /** Pods bound to Nodes that are not in the cache. */
    private final PodsByNode waitingForNode = new PodsByNode();

    private final OwnerZoneCounts ownerZones = new OwnerZoneCounts();
    private final NodeCountsByImage images = new NodeCountsByImage();
    private final PodsWithAffinity withAffinity = new PodsWithAffinity();

    private final PodNominator nominations = new PodNominator();

    private Map<String, Map<String, String>> namespaceLabels = Map.of();
    private NodeTable table = NodeTable.EMPTY;
    private boolean tableIsStale;

    public synchronized Set<ClusterEvent> putNode(NodeDescription node) {
        @Nullable CachedNode known = nodes.get(node.name());
        withAffinity.nodesChanged();
        if (known == null) {
            addNode(node);
            return Set.of(ClusterEvent.NODE_ADDED);
        }
        Set<ClusterEvent> events = NodeChangeClassifier.between(known.description(), node);
        if (known.description().zone().equals(node.zone())) {
            images.replace(known.description().images(), node.images());
            replace(known.withDescription(node));
        } else {
            removeNode(node.name());
            addNode(node);
        }
        return events;
    }

    private void addNode(NodeDescription node) {
        images.replace(Map.of(), node.images());
        CachedNode info = CachedNode.empty(node);
        for (CachedPod pod : waitingForNode.removeAll(node.name())) {
            info = info.with(pod);
            countOwner(pod, node.zone(), 1);
        }
        nodes.put(node.name(), info);
        tableIsStale = true;
    }

    /** Removes a Node. Its Pods stay cached because the Node may return. */
    public synchronized void removeNode(String name) {
        @Nullable CachedNode gone = nodes.remove(name);
        if (gone != null) {
            images.replace(gone.description().images(), Map.of());
            for (CachedPod pod : gone.pods()) {
                countOwner(pod, gone.description().zone(), -1);
                waitingForNode.add(name, pod);
            }
            tableIsStale = true;
            withAffinity.nodesChanged();
        }
    }

    public synchronized void putNamespace(String name, Map<String, String> labels) {
        var changed = new HashMap<>(namespaceLabels);
        changed.put(name, Map.copyOf(labels));
        namespaceLabels = Map.copyOf(changed);
    }

    public synchronized void removeNamespace(String name) {
        var changed = new HashMap<>(namespaceLabels);
        changed.remove(name);
        namespaceLabels = Map.copyOf(changed);
    }

    /**
     * Records that the API server reports a Pod as bound, replacing any assumed copy. Returns the
     * resulting cluster events.
     */
    public synchronized Set<ClusterEvent> podBound(CachedPod pod) {
        @Nullable CachedPod before = placed.get(pod.uid());
        boolean wasAssumed = assumed.remove(pod.uid());
        if (before != null && before.equals(pod)) {
            return Set.of();
        }
        remove(pod.uid());
        place(pod);
        if (before == null) {
            return Set.of(ClusterEvent.POD_ASSIGNED);
        }
        // A resize may free resources, and other labels may satisfy an affinity or end a conflict.
        return wasAssumed
                        || (before.demand().equals(pod.demand())
                                && before.labels().equals(pod.labels()))
                ? Set.of()
                : Set.of(ClusterEvent.POD_FREED, ClusterEvent.POD_ASSIGNED);
    }

    /** Releases the resources of a deleted or terminated Pod. */
    public synchronized Set<ClusterEvent> podRemoved(String uid) {
        assumed.remove(uid);
        nominations.remove(uid);
        return remove(uid) ? Set.of(ClusterEvent.POD_FREED) : Set.of();
    }

    /**
     * Counts a Pod as bound before its binding completes.
     *
     * @throws IllegalStateException if the Pod is already bound or assumed
     */
    public synchronized void assume(CachedPod pod, String nodeName) {
        if (placed.containsKey(pod.uid())) {
            throw new IllegalStateException("Pod " + pod.id() + " is already bound or assumed");
        }
        assumed.add(pod.uid());
        place(pod.boundTo(nodeName));
    }

    /**
     * Removes an assumed Pod whose binding failed. Does nothing if the Pod has since been confirmed
     * as bound or deleted.
     */
    public synchronized Set<ClusterEvent> forget(String uid) {
        return assumed.remove(uid) && remove(uid) ? Set.of(ClusterEvent.POD_FREED) : Set.of();
    }

    public synchronized boolean isPlaced(String uid) {
        return placed.containsKey(uid);
    }

    public synchronized int assumedPods() {
        return assumed.size();
    }

    public synchronized ClusterSnapshot snapshotFor(CachedPod pod) {
        if (tableIsStale) {
            rebuildTable();
        }
        @Nullable String owner = pod.owner();
        return new ClusterSnapshot(
                nominations.withNominatedPods(pod, table, slots),
                images.nodesByImage(),
                owner == null ? Map.of() : ownerZones.of(owner),
                withAffinity.on(nodes),
                namespaceLabels);
    }

    /**
     * Nominates a Node for a preempting Pod. Pods of equal or lower priority cannot use the
     * reserved capacity.
     */
    public synchronized void nominate(CachedPod pod, String nodeName) {
        nominations.put(pod, nodeName);
    }

    /** Returns whether lower-priority Pods are still terminating on the Pod's nominated Node. */
    public synchronized boolean hasTerminatingVictims(CachedPod pod) {
        @Nullable CachedPod nomination = nominations.get(pod.uid());
        @Nullable CachedNode node = nomination == null ? null : nodes.get(nomination.nodeName());
        return node != null
                && node.pods().stream()
                        .anyMatch(other ->
                                other.stage().terminating() && other.priority() < pod.priority());
    }

    private void rebuildTable() {
        table = NodeTable.of(NodeZoneInterleaver.interleaved(nodes.values()));
        slots.clear();
        for (int i = 0; i < table.size(); i++) {
            slots.put(table.get(i).name(), i);
        }
        tableIsStale = false;
    }

    private void place(CachedPod pod) {
        placed.put(pod.uid(), pod);
        nominations.remove(pod.uid());
        withAffinity.add(pod);
        @Nullable CachedNode node = nodes.get(pod.nodeName());
        if (node == null) {
            waitingForNode.add(pod.nodeName(), pod);
        } else {
            countOwner(pod, node.description().zone(), 1);
            replace(node.with(pod));
        }
    }

    private boolean remove(String uid) {
        @Nullable CachedPod pod = placed.remove(uid);
        if (pod == null) {
            return false;
        }
        withAffinity.remove(pod);
        @Nullable CachedNode node = nodes.get(pod.nodeName());
        if (node == null) {
            waitingForNode.remove(pod.nodeName(), uid);
        } else {
            countOwner(pod, node.description().zone(), -1);
            replace(node.without(uid));
        }
        return true;
    }

    private void replace(CachedNode node) {
        nodes.put(node.name(), node);
        @Nullable Integer slot = tableIsStale ? null : slots.get(node.name());
        if (slot != null) {
            table = table.with(slot, node);
        }
    }

    private void countOwner(CachedPod pod, String zone, int change) {
        @Nullable String owner = pod.owner();
        if (owner != null) {
            ownerZones.add(owner, zone, change);
        }
    }
}
