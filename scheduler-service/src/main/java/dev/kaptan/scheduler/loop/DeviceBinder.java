package dev.kaptan.scheduler.loop;

import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.scheduler.model.CachedPod;

/**
 * The reserve plugin for a Pod's ResourceClaims. Unlike other reserve plugins it also acts on
 * unschedulable Pods, and keeps its reservation if the outcome of a binding is unknown.
 */
@FunctionalInterface
public interface DeviceBinder extends ReservePlugin {

    /** The implementation for a cluster without ResourceClaims. */
    DeviceBinder NONE = (pod, nodeName) -> null;

    @Override
    default String name() {
        return "DynamicResources";
    }

    /**
     * Deallocates an unschedulable Pod's claims that no other Pod uses, so that they can be
     * allocated on another Node, like upstream's {@code PostFilter}. Blocks until the API server
     * responds and never throws.
     */
    default void releaseIdle(CachedPod pod) {}
}
