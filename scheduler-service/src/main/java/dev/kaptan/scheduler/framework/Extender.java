package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * A scheduler extender: an external process that influences scheduling. As upstream, calls block
 * the scheduling loop for up to the extender's timeout.
 */
public interface Extender {
    boolean isInterested(CachedPod pod);

    /**
     * Returns the rejected Nodes by name, each with its reason.
     *
     * @throws ExtenderException if the call fails and the extender is not ignorable
     */
    Map<String, String> filter(CachedPod pod, List<CachedNode> feasible);

    /**
     * Returns the amount to add to each Node's score, in Node order, or null if the extender does
     * not score or the call fails.
     */
    long @Nullable [] prioritize(CachedPod pod, List<CachedNode> feasible);

    /**
     * Returns the preemption candidates that the extender accepts, with the victims it chose.
     *
     * @param nodes the candidates' Nodes, by name
     * @throws ExtenderException if the call fails and the extender is not ignorable
     */
    default List<Candidate> processPreemption(
            CachedPod pod, List<Candidate> candidates, Map<String, CachedNode> nodes) {
        return candidates;
    }

    /** Thrown when a call to a required extender fails, which fails the scheduling attempt. */
    final class ExtenderException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public ExtenderException(String message) {
            super(message);
        }
    }
}
