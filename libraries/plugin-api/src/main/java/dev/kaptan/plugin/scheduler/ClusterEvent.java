package dev.kaptan.plugin.scheduler;

/** Cluster changes that may make an unschedulable Pod schedulable. */
public enum ClusterEvent {
    /** A Node was added. It requeues every Pod that a filter rejected for each Node. */
    NODE_ADDED,
    /** A Node's allocatable resources changed. */
    NODE_ALLOCATABLE_CHANGED,
    /** A Node's labels changed. */
    NODE_LABELS_CHANGED,
    /** A Node's declared features changed. */
    NODE_FEATURES_CHANGED,
    /** A Node's taints, cordoning or readiness changed. */
    NODE_TAINTS_CHANGED,
    /** A Pod on a Node was deleted or terminated. */
    POD_FREED,
    /** A Pod was bound, which matters for Pod affinity. */
    POD_ASSIGNED,
    /** A PersistentVolumeClaim, PersistentVolume or StorageClass changed. */
    STORAGE_CHANGED,
    /** A ResourceClaim, ResourceSlice, DeviceClass or DeviceTaintRule changed. */
    DEVICES_CHANGED
}
