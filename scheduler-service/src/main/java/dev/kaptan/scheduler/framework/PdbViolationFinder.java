package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.DisruptionBudget;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the Pods whose eviction would violate a PodDisruptionBudget. */
final class PdbViolationFinder {

    private PdbViolationFinder() {}

    /**
     * Returns the UIDs of the Pods that exceed a budget when all are evicted in the given order.
     *
     * @param pods highest priority first
     */
    static Set<String> violatingPods(Collection<CachedPod> pods, DisruptionBudgetLookup budgets) {
        Map<String, List<DisruptionBudget>> known = new HashMap<>();
        // Count the evictions per budget by identity, because two distinct budgets can be equal.
        var used = new IdentityHashMap<DisruptionBudget, Integer>();
        var broken = new HashSet<String>();
        for (var pod : pods) {
            for (var budget : known.computeIfAbsent(pod.id().namespace(), budgets::inNamespace)) {
                if (budget.covers(pod) && used.merge(budget, 1, Integer::sum) > budget.allowed()) {
                    broken.add(pod.uid());
                }
            }
        }
        return broken;
    }
}
