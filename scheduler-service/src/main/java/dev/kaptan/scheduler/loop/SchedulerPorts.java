package dev.kaptan.scheduler.loop;

/** Everything through which the scheduler changes the world. */
public record SchedulerPorts(
        Binder binder, Evictor evictor, SchedulingReporter reporter, VolumeBinder volumes, DeviceBinder devices) {

    /** For a cluster without claims. */
    public SchedulerPorts(Binder binder, Evictor evictor, SchedulingReporter reporter) {
        this(binder, evictor, reporter, (pod, nodeName, wanted) -> {}, DeviceBinder.NONE);
    }
}
