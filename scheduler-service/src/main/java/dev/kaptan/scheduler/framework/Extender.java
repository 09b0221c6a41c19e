package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * A program outside of the scheduler that has a say in where Pods go. Its methods block for as long
 * as its time-out allows, and the scheduler with them, as upstream's does.
 */
public interface Extender {
    boolean concerns(PodInfo pod);

    /**
     * Why the Pod cannot run on some of the Nodes, by their names.
     * @throws ExtenderException if there is no answer, and Pods must not be scheduled without it
     */
    Map<String, String> refusals(PodInfo pod, List<NodeInfo> feasible);

    /**
     * What to add to the scores of the Nodes, in their order; null if it has no opinion, or does
     * not answer.
     */
    long @Nullable [] rate(PodInfo pod, List<NodeInfo> feasible);

    /**
     * The ways to make room for the Pod that it accepts, each with the victims that it wants.
     * @param nodes those of the candidates, by their names
     * @throws ExtenderException if there is no answer, and Pods must not be evicted without it
     */
    default List<Candidate> evictions(
            PodInfo pod, List<Candidate> candidates, Map<String, NodeInfo> nodes) {
        return candidates;
    }

    /** A Pod is not scheduled now, as an extender that it needs does not answer. */
    final class ExtenderException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public ExtenderException(String message) {
            super(message);
        }
    }
}
