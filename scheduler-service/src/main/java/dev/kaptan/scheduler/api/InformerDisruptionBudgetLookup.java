package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.scheduler.framework.DisruptionBudgetLookup;
import dev.kaptan.scheduler.model.DisruptionBudget;
import dev.kaptan.scheduler.reader.LabelSelectorReader;

import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Lists PodDisruptionBudgets from the informer cache. */
public final class InformerDisruptionBudgetLookup implements DisruptionBudgetLookup {
    private final Store<PodDisruptionBudget> budgets;

    /** Creates the lookup. Must be called before the informers start. */
    public InformerDisruptionBudgetLookup(SharedInformers informers) {
        budgets = informers.of(PodDisruptionBudget.class).store();
    }

    @Override
    public List<DisruptionBudget> inNamespace(String namespace) {
        return budgets.inNamespace(namespace).stream()
                .map(InformerDisruptionBudgetLookup::read)
                .toList();
    }

    /** Converts a PodDisruptionBudget. One without a status allows no disruptions. */
    private static DisruptionBudget read(PodDisruptionBudget budget) {
        var selector = LabelSelectorReader.selector(budget.getSpec().getSelector());
        var status = budget.getStatus();
        if (status == null) {
            return new DisruptionBudget(selector, 0, Set.of());
        }
        var evicting = status.getDisruptedPods();
        return new DisruptionBudget(
                selector,
                Objects.requireNonNullElse(status.getDisruptionsAllowed(), 0),
                evicting == null ? Set.of() : evicting.keySet());
    }
}
