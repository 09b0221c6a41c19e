package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.DisruptionBudget;
import dev.kaptan.scheduler.model.PodInfo;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Tells which Pods cannot be evicted together without breaking a PodDisruptionBudget. */
final class PdbViolations {

    private PdbViolations() {}

    /**
     * The uids of those for whom nothing is left, when all are evicted in the given order.
     *
     * @param pods the most important first
     */
    static Set<String> broken(Collection<PodInfo> pods, DisruptionBudgetLookup budgets) {
        Map<String, List<DisruptionBudget>> known = new HashMap<>();
        var used = new IdentityHashMap<DisruptionBudget, Integer>(); // two may say the same
        var broken = new HashSet<String>();
        for (var pod : pods) {
            for (var budget : known.computeIfAbsent(pod.name().namespace(), budgets::in)) {
                if (budget.counts(pod) && used.merge(budget, 1, Integer::sum) > budget.allowed()) {
                    broken.add(pod.uid());
                }
            }
        }
        return broken;
    }
}
