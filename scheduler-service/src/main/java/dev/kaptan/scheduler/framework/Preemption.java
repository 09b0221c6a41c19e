package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Finds a Node where the Pod fits after evicting the fewest and lowest-priority Pods (upstream's
 * {@code DefaultPreemption}). By default it considers 100 Nodes or 10% of all, whichever is more.
 * It violates PodDisruptionBudgets only as a last resort.
 */
public final class Preemption {

    private static final int MIN_CANDIDATE_PERCENTAGE = 10;
    private static final int MIN_CANDIDATE_NODES = 100;
    private static final String NOT_HELPFUL = "Preemption is not helpful for scheduling";
    private static final String NO_VICTIMS = "No preemption victims found for incoming pod";

    private static final Comparator<CachedPod> MOST_IMPORTANT_FIRST =
            Comparator.comparingInt(CachedPod::priority).reversed();

    /**
     * Orders candidates by PodDisruptionBudget violations, then by highest victim priority, then by
     * the sum of victim priorities.
     */
    private static final Comparator<Outcome.Candidate> LEAST_DISRUPTIVE_FIRST =
            Comparator.comparingInt(Outcome.Candidate::pdbViolations)
                    .thenComparingInt(candidate -> highestPriority(candidate.victims()))
                    .thenComparingLong(candidate -> sumOfPriorities(candidate.victims()))
                    .thenComparingInt(candidate -> candidate.victims().size());

    private final List<FilterPlugin> filters;
    private final List<Extender> extenders;
    private final DisruptionBudgetLookup budgets;
    private final int percentage;
    private final int minCandidates;
    private final RandomGenerator random;

    public Preemption(
            List<FilterPlugin> filters, DisruptionBudgetLookup budgets, RandomGenerator random) {
        this(filters, List.of(), budgets, MIN_CANDIDATE_PERCENTAGE, MIN_CANDIDATE_NODES, random);
    }

    /**
     * Creates an instance with extenders.
     *
     * @param extenders called in order, each with the candidates that the previous ones accepted
     * @param percentage the percentage of Nodes to consider
     * @param minCandidates the minimum number of Nodes to consider
     */
    public Preemption(
            List<FilterPlugin> filters,
            List<Extender> extenders,
            DisruptionBudgetLookup budgets,
            int percentage,
            int minCandidates,
            RandomGenerator random) {
        this.percentage = percentage;
        this.minCandidates = minCandidates;
        this.filters = List.copyOf(filters);
        this.extenders = List.copyOf(extenders);
        this.budgets = budgets;
        this.random = random;
    }

    /** The result of a preemption attempt. */
    public sealed interface Outcome {

        /**
         * A Node and the victims to evict from it.
         *
         * @param pdbViolations the number of victims that violate a PodDisruptionBudget
         */
        record Candidate(String nodeName, List<CachedPod> victims, int pdbViolations)
                implements Outcome {
            public Candidate {
                victims = List.copyOf(victims);
            }
        }

        /** Preemption is not possible, for the reason in the message. */
        record NoCandidate(String message) implements Outcome {}
    }

    public Outcome plan(CachedPod pod, ClusterSnapshot cluster, Diagnosis diagnosis) {
        if (!pod.mayPreempt()) {
            return new Outcome.NoCandidate(
                    "preemption: not eligible due to preemptionPolicy=Never.");
        }
        var reasons = new TreeMap<String, Integer>();
        var candidates = new ArrayList<Outcome.Candidate>();
        var nodes = new HashMap<String, CachedNode>();
        var rules = filters.stream().map(filter -> preemptionFilter(filter, pod, cluster)).toList();
        for (int index : sample(diagnosis)) {
            Outcome.@Nullable Candidate candidate = candidate(pod, rules, cluster, index, reasons);
            if (candidate != null) {
                candidates.add(candidate);
                nodes.put(candidate.nodeName(), cluster.nodes().get(index));
            }
        }
        return candidates.isEmpty()
                ? new Outcome.NoCandidate(explain(diagnosis, reasons))
                : choose(pod, candidates, nodes);
    }

    private Outcome choose(
            CachedPod pod, List<Outcome.Candidate> candidates, Map<String, CachedNode> nodes) {
        var accepted = candidates;
        for (Extender extender : extenders) {
            if (!accepted.isEmpty() && extender.isInterested(pod)) {
                accepted = extender.processPreemption(pod, accepted, nodes);
            }
        }
        return accepted.isEmpty()
                ? new Outcome.NoCandidate("preemption: no candidate node for preemption")
                : Collections.min(accepted, LEAST_DISRUPTIVE_FIRST);
    }

    private List<Integer> sample(Diagnosis diagnosis) {
        List<Integer> candidateIndexes = diagnosis.preemptionCandidates();
        int enough = Math.max(minCandidates, (int) ((long) diagnosis.nodes() * percentage / 100));
        if (candidateIndexes.size() <= enough) {
            return candidateIndexes;
        }
        var rotated = new ArrayList<>(candidateIndexes);
        Collections.rotate(rotated, random.nextInt(candidateIndexes.size()));
        return rotated.subList(0, enough);
    }

    private static String explain(Diagnosis diagnosis, Map<String, Integer> reasons) {
        if (diagnosis.nodes() == 0) {
            return "";
        }
        int unresolvableNodes = diagnosis.nodes() - diagnosis.preemptionCandidates().size();
        if (unresolvableNodes > 0) {
            reasons.merge(NOT_HELPFUL, unresolvableNodes, Integer::sum);
        }
        return "preemption: " + Diagnosis.formatReasons(diagnosis.nodes(), reasons);
    }

    private Outcome.@Nullable Candidate candidate(
            CachedPod pod,
            List<PreemptionFilter> rules,
            ClusterSnapshot cluster,
            int index,
            Map<String, Integer> reasons) {
        CachedNode node = cluster.nodes().get(index);
        List<CachedPod> lowerPriority =
                node.pods().stream()
                        .filter(other -> other.priority() < pod.priority())
                        .sorted(MOST_IMPORTANT_FIRST)
                        .toList();
        if (lowerPriority.isEmpty()) {
            reasons.merge(NO_VICTIMS, 1, Integer::sum);
            return null;
        }
        if (runFilters(rules, cluster.without(index, lowerPriority), index)
                instanceof FilterResult.Rejected rejected) {
            rejected.reasons().forEach(reason -> reasons.merge(reason, 1, Integer::sum));
            return null;
        }
        var pdbViolations = PdbViolationFinder.violatingPods(lowerPriority, budgets);
        var victims = victims(rules, cluster, index, protectedFirst(lowerPriority, pdbViolations));
        int broken =
                (int) victims.stream().filter(one -> pdbViolations.contains(one.uid())).count();
        return new Outcome.Candidate(node.name(), victims, broken);
    }

    private static List<CachedPod> protectedFirst(List<CachedPod> pods, Set<String> pdbViolations) {
        return pods.stream()
                .sorted(Comparator.comparing(pod -> !pdbViolations.contains(pod.uid())))
                .toList();
    }

    /**
     * Returns the Pods that must be evicted. Starts with all lower-priority Pods and spares, in
     * order, each one that can stay.
     */
    private static List<CachedPod> victims(
            List<PreemptionFilter> rules,
            ClusterSnapshot cluster,
            int index,
            List<CachedPod> lowerPriority) {
        var victims = new ArrayList<>(lowerPriority);
        for (CachedPod spared : lowerPriority) {
            victims.remove(spared);
            if (runFilters(rules, cluster.without(index, victims), index)
                    instanceof FilterResult.Rejected) {
                victims.add(spared);
            }
        }
        return victims;
    }

    /** A filter for one Pod that can be re-evaluated on a snapshot with victims removed. */
    private interface PreemptionFilter {
        @Nullable NodePredicate in(ClusterSnapshot cluster);
    }

    private static PreemptionFilter preemptionFilter(
            FilterPlugin filter, CachedPod pod, ClusterSnapshot cluster) {
        if (filter.dependsOnPods()) {
            return smaller -> filter.preFilter(pod, smaller);
        }
        var check = filter.preFilter(pod, cluster);
        return smaller -> check;
    }

    private static FilterResult runFilters(
            List<PreemptionFilter> rules, ClusterSnapshot cluster, int index) {
        for (PreemptionFilter preemptionFilter : rules) {
            var check = preemptionFilter.in(cluster);
            if (check != null
                    && check.filter(cluster.nodes().get(index))
                            instanceof FilterResult.Rejected rejected) {
                return rejected;
            }
        }
        return FilterResult.FEASIBLE;
    }

    private static int highestPriority(List<CachedPod> victims) {
        return victims.stream().mapToInt(CachedPod::priority).max().orElse(Integer.MIN_VALUE);
    }

    private static long sumOfPriorities(List<CachedPod> victims) {
        // Add 2^31 to each priority, as upstream does, so that a negative priority cannot lower the
        // sum.
        return victims.stream().mapToLong(pod -> pod.priority() + (1L << 31)).sum();
    }
}
