package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.model.DisruptionBudget;

import java.util.List;

/** The PodDisruptionBudgets of a namespace, each with what is left of it. */
@FunctionalInterface
public interface DisruptionBudgetLookup {

    DisruptionBudgetLookup NONE = namespace -> List.of();

    List<DisruptionBudget> in(String namespace);
}
