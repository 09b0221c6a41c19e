package dev.kaptan.scheduler.loop;

import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.Map;
import java.util.Set;

/**
 * Where news of the cluster come in: each object goes to the picture of the cluster or into the
 * queue. Every method takes microseconds, so that a burst of news does not hold up scheduling.
 */
public final class SchedulerEventHandlers {

    private final Set<String> schedulerNames;
    private final SchedulerCache cluster;
    private final BlockingSchedulingQueue pending;

    SchedulerEventHandlers(Set<String> schedulerNames, SchedulerCache cluster, BlockingSchedulingQueue pending) {
        this.schedulerNames = Set.copyOf(schedulerNames);
        this.cluster = cluster;
        this.pending = pending;
    }

    public void nodeSeen(NodeDescription node) {
        pending.happened(cluster.putNode(node));
    }

    public void nodeGone(String name) {
        cluster.removeNode(name);
    }

    /** Affinity terms can select namespaces by label. */
    public void namespaceSeen(String name, Map<String, String> labels) {
        cluster.putNamespace(name, labels);
    }

    public void namespaceGone(String name) {
        cluster.removeNamespace(name);
    }

    /** A claim, a volume or a class of them has changed. */
    public void storageChanged() {
        pending.happened(Set.of(ClusterEvent.STORAGE_CHANGED));
    }

    /** A ResourceClaim, a ResourceSlice or a class of devices has changed. */
    public void devicesChanged() {
        pending.happened(Set.of(ClusterEvent.DEVICES_CHANGED));
    }

    public void podSeen(PodInfo pod) {
        if (pod.stage().finished()) {
            podGone(pod.uid());
        } else if (pod.stage().nodeName() != null) {
            pending.remove(pod.uid());
            pending.happened(cluster.podBound(pod));
        } else if (pod.stage().terminating() || !schedulerNames.contains(pod.schedulerName())) {
            pending.remove(pod.uid());
        } else {
            pending.put(pod);
        }
    }

    public void podGone(String uid) {
        pending.remove(uid);
        pending.happened(cluster.podGone(uid));
    }
}
