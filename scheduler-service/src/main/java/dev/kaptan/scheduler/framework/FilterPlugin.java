package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** A scheduler plugin that rules out Nodes that cannot run a Pod. */
public interface FilterPlugin {

    /** Returns upstream's name for the plugin. */
    String name();

    /**
     * Precomputes the state shared by all Nodes, like upstream's {@code PreFilter}. Returns null if
     * every Node passes.
     */
    @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster);

    /**
     * Returns whether the result of {@link #prepare} depends on other Pods. If it does not,
     * preemption reuses it for every set of victims.
     */
    default boolean dependsOnPods() {
        return true;
    }

    /** Returns the events that may make a Pod rejected by this filter schedulable. */
    Set<ClusterEvent> requeueOn();
}
