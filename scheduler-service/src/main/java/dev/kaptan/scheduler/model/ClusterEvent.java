package dev.kaptan.scheduler.model;

/** Cluster changes that may make an unschedulable Pod schedulable. */
public enum ClusterEvent {
    NODE_ADDED,
    NODE_ALLOCATABLE_CHANGED,
    NODE_LABELS_CHANGED,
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
