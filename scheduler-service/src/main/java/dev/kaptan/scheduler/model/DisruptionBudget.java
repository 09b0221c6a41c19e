package dev.kaptan.scheduler.model;

import java.util.Set;

/**
 * The selector and allowed disruptions of a PodDisruptionBudget.
 *
 * @param disruptedPods the names of the Pods already counted as disrupted
 */
public record DisruptionBudget(
        ParsedLabelSelector selector, int allowed, Set<String> disruptedPods) {

    public DisruptionBudget {
        disruptedPods = Set.copyOf(disruptedPods);
    }

    /**
     * Returns whether evicting the Pod would consume the budget. As in upstream's preemption, an
     * empty selector matches no Pods.
     */
    public boolean covers(CachedPod pod) {
        return !selector.requirements().isEmpty()
                && selector.matches(pod.labels())
                && !disruptedPods.contains(pod.id().name());
    }
}
