package dev.kaptan.plugin.scheduler;

import java.util.List;

/**
 * Ranks the feasible Nodes for a Pod, like upstream's {@code PreScore}, {@code Score} and {@code
 * NormalizeScore}. The Node with the highest weighted sum wins. No plugin is called if only one
 * Node is feasible.
 *
 * <pre>{@code
 * public class PreferCheapZone implements ScorePlugin {
 *     public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
 *         return nodes.stream()
 *                 .map(node -> node.labels().get("topology.kubernetes.io/zone"))
 *                 .mapToLong(zone -> "cheap".equals(zone) ? MAX_SCORE : 0)
 *                 .toArray();
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public non-sealed interface ScorePlugin extends SchedulerPlugin {

    /** The score of the best Node. */
    long MAX_SCORE = 100;

    /**
     * Returns a score from 0 to {@link #MAX_SCORE} for each Node, in the order of the Nodes. Any
     * other result fails the attempt.
     */
    long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot);

    /**
     * Returns the factor of the scores in a profile that sets none. It is positive and constant.
     * The default is 1; the built-in plugins have 1 to 3.
     */
    default int weight() {
        return 1;
    }

    /** Returns false to skip {@link #score}, because all Nodes would get the same score. */
    default boolean appliesTo(PodInfo pod, Snapshot snapshot) {
        return true;
    }
}
