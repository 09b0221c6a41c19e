package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.scheduler.cache.SchedulerCache;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.NodeDescription;

import java.util.Map;
import java.util.Set;

/**
 * Routes informer events to the scheduler cache or the scheduling queue. Every method takes
 * microseconds, so a burst of events does not delay scheduling.
 */
public final class SchedulerEventHandlers {

    private final Set<String> schedulerNames;
    private final SchedulerCache cluster;
    private final BlockingSchedulingQueue schedulingQueue;

    SchedulerEventHandlers(
            Set<String> schedulerNames,
            SchedulerCache cluster,
            BlockingSchedulingQueue schedulingQueue) {
        this.schedulerNames = Set.copyOf(schedulerNames);
        this.cluster = cluster;
        this.schedulingQueue = schedulingQueue;
    }

    public void nodeUpdated(NodeDescription node) {
        schedulingQueue.onEvents(cluster.putNode(node));
    }

    public void nodeDeleted(String name) {
        cluster.removeNode(name);
    }

    /** Caches a namespace's labels for the namespace selectors of affinity terms. */
    public void namespaceUpdated(String name, Map<String, String> labels) {
        cluster.putNamespace(name, labels);
    }

    public void namespaceDeleted(String name) {
        cluster.removeNamespace(name);
    }

    /** Signals a change to a PersistentVolumeClaim, PersistentVolume or StorageClass. */
    public void storageChanged() {
        schedulingQueue.onEvents(Set.of(ClusterEvent.STORAGE_CHANGED));
    }

    /** Signals a change to a ResourceClaim, ResourceSlice or DeviceTaintRule. */
    public void devicesChanged() {
        schedulingQueue.onEvents(Set.of(ClusterEvent.DEVICES_CHANGED));
    }

    /** Signals a change to a DeviceClass, which may also provide an extended resource. */
    public void deviceClassChanged() {
        schedulingQueue.onEvents(
                Set.of(ClusterEvent.DEVICES_CHANGED, ClusterEvent.NODE_ALLOCATABLE_CHANGED));
    }

    public void podUpdated(CachedPod pod) {
        if (pod.stage().finished()) {
            podDeleted(pod.uid());
        } else if (pod.stage().nodeName() != null) {
            schedulingQueue.remove(pod.uid());
            schedulingQueue.onEvents(cluster.podBound(pod));
        } else if (pod.stage().terminating() || !schedulerNames.contains(pod.schedulerName())) {
            schedulingQueue.remove(pod.uid());
        } else {
            schedulingQueue.put(pod);
        }
    }

    public void podDeleted(String uid) {
        schedulingQueue.remove(uid);
        schedulingQueue.onEvents(cluster.podRemoved(uid));
    }
}
