package dev.kaptan.plugin.scheduler;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.Set;

/**
 * Rules out the Nodes that cannot run a Pod, like upstream's {@code PreFilter} and {@code Filter}.
 * Added filters run after the built-in ones, and also decide where preemption helps.
 *
 * <pre>{@code
 * public class SameTeam implements FilterPlugin {
 *     public NodePredicate preFilter(PodInfo pod, Snapshot snapshot) {
 *         String team = pod.labels().get("team");
 *         return node -> team == null || team.equals(node.labels().get("team"))
 *                 ? FilterResult.FEASIBLE
 *                 : FilterResult.unresolvable("node(s) belong to another team");
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public non-sealed interface FilterPlugin extends SchedulerPlugin {

    /**
     * Computes what is the same for all Nodes, and returns the filter for this Pod.
     *
     * @return null if every Node passes
     */
    @Nullable NodePredicate preFilter(PodInfo pod, Snapshot snapshot);

    /**
     * Returns whether the result of {@link #preFilter} depends on the Pods in the snapshot. If it
     * does not, preemption reuses it for every set of victims. The result is constant.
     */
    default boolean dependsOnPods() {
        return true;
    }

    /**
     * Returns the events that may make a Pod that this filter rejected schedulable, like upstream's
     * {@code EventsToRegister}. Without an event, the Pod is retried after 5 minutes. The result is
     * constant, and all events by default.
     */
    default Set<ClusterEvent> requeueOn() {
        return EnumSet.allOf(ClusterEvent.class);
    }
}
