package dev.kaptan.scheduler.loop;

/** The interfaces through which the scheduler writes to the cluster. */
public record SchedulerApiWriters(
        Binder binder,
        Evictor evictor,
        SchedulingReporter reporter,
        VolumeBinder volumes,
        DeviceBinder devices) {

    /** Creates the writers for a cluster without PersistentVolumeClaims and ResourceClaims. */
    public SchedulerApiWriters(Binder binder, Evictor evictor, SchedulingReporter reporter) {
        this(binder, evictor, reporter, (pod, nodeName, desired) -> {}, DeviceBinder.NONE);
    }
}
