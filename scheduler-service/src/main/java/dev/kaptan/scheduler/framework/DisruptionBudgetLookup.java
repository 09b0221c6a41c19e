package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.DisruptionBudget;

import java.util.List;

/** Lists the PodDisruptionBudgets of a namespace with their allowed disruptions. */
@FunctionalInterface
public interface DisruptionBudgetLookup {

    DisruptionBudgetLookup NONE = namespace -> List.of();

    List<DisruptionBudget> inNamespace(String namespace);
}
