package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.ReservePlugin;

/**
 * The interfaces through which the scheduler writes to the cluster.
 *
 * @param binder binds every Pod that no added plugin binds; it may throw {@link
 *     UnknownOutcomeException}
 */
public record SchedulerApiWriters(
        BindPlugin binder,
        Evictor evictor,
        SchedulingReporter reporter,
        ReservePlugin volumes,
        DeviceBinder devices) {

    /** Creates the writers for a cluster without PersistentVolumeClaims and ResourceClaims. */
    public SchedulerApiWriters(BindPlugin binder, Evictor evictor, SchedulingReporter reporter) {
        this(binder, evictor, reporter, (pod, nodeName) -> null, DeviceBinder.NONE);
    }
}
