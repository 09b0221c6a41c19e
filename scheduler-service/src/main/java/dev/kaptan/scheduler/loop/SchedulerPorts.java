package dev.kaptan.scheduler.loop;

/** The interfaces through which the scheduler writes to the cluster. */
public record SchedulerPorts(
        Binder binder,
        Evictor evictor,
        SchedulingReporter reporter,
        VolumeBinder volumes,
        DeviceBinder devices) {

    /** Creates the writers for a cluster without PersistentVolumeClaims and ResourceClaims. */
    public SchedulerPorts(Binder binder, Evictor evictor, SchedulingReporter reporter) {
        this(binder, evictor, reporter, (pod, nodeName, desired) -> {}, DeviceBinder.NONE);
    }
}
