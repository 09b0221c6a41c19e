package dev.kaptan.scheduler.framework;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;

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
 * Finds a Node that a Pod fits on once Pods of lower priority have left, and as few and as
 * unimportant ones as possible. Looks at 100 Nodes or a tenth of all, whichever is more, as
 * upstream. PodDisruptionBudgets are broken only where nothing else makes room.
 */
public final class Preemption {

    private static final int PERCENTAGE = 10;
    private static final int ENOUGH = 100;
    private static final String HOPELESS = "Preemption is not helpful for scheduling";
    private static final String NO_VICTIMS = "No preemption victims found for incoming pod";

    private static final Comparator<PodInfo> MOST_IMPORTANT_FIRST =
            Comparator.comparingInt(PodInfo::priority).reversed();

    /**
     * The least loss first: by broken budgets, then by the highest priority among the victims, then
     * by their sum.
     */
    private static final Comparator<Outcome.Candidate> LEAST_LOSS =
            Comparator.comparingInt(Outcome.Candidate::breaking)
                    .thenComparingInt(evict -> highestPriority(evict.victims()))
                    .thenComparingLong(evict -> sumOfPriorities(evict.victims()))
                    .thenComparingInt(evict -> evict.victims().size());

    private final List<FilterPlugin> filters;
    private final List<Extender> extenders;
    private final DisruptionBudgetLookup budgets;
    private final int percentage;
    private final int atLeast;
    private final RandomGenerator random;

    public Preemption(List<FilterPlugin> filters, DisruptionBudgetLookup budgets, RandomGenerator random) {
        this(filters, List.of(), budgets, PERCENTAGE, ENOUGH, random);
    }

    /**
     * @param extenders asked in their order, each about the candidates that those before it left
     * @param percentage of the Nodes to look at
     * @param atLeast so many of them in any case
     */
    public Preemption(
            List<FilterPlugin> filters,
            List<Extender> extenders,
            DisruptionBudgetLookup budgets,
            int percentage,
            int atLeast,
            RandomGenerator random) {
        this.percentage = percentage;
        this.atLeast = atLeast;
        this.filters = List.copyOf(filters);
        this.extenders = List.copyOf(extenders);
        this.budgets = budgets;
        this.random = random;
    }

    /** What comes of looking. */
    public sealed interface Outcome {

        /**
         * These Pods have to leave that Node.
         *
         * @param breaking how many of them break a PodDisruptionBudget
         */
        record Candidate(String nodeName, List<PodInfo> victims, int breaking) implements Outcome {
            public Candidate {
                victims = List.copyOf(victims);
            }
        }

        /** No preemption, for the reason in the message. */
        record NoCandidate(String message) implements Outcome {}
    }

    public Outcome plan(PodInfo pod, ClusterSnapshot cluster, Diagnosis diagnosis) {
        if (!pod.mayPreempt()) {
            return new Outcome.NoCandidate("preemption: not eligible due to preemptionPolicy=Never.");
        }
        var reasons = new TreeMap<String, Integer>();
        var candidates = new ArrayList<Outcome.Candidate>();
        var nodes = new HashMap<String, NodeInfo>();
        var rules = filters.stream().map(filter -> rule(filter, pod, cluster)).toList();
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
            PodInfo pod, List<Outcome.Candidate> candidates, Map<String, NodeInfo> nodes) {
        var accepted = candidates;
        for (Extender extender : extenders) {
            if (!accepted.isEmpty() && extender.concerns(pod)) {
                accepted = extender.evictions(pod, accepted, nodes);
            }
        }
        return accepted.isEmpty()
                ? new Outcome.NoCandidate("preemption: no candidate node for preemption")
                : Collections.min(accepted, LEAST_LOSS);
    }

    private List<Integer> sample(Diagnosis diagnosis) {
        List<Integer> crowded = diagnosis.crowded();
        int enough = Math.max(atLeast, (int) ((long) diagnosis.nodes() * percentage / 100));
        if (crowded.size() <= enough) {
            return crowded;
        }
        var rotated = new ArrayList<>(crowded);
        Collections.rotate(rotated, random.nextInt(crowded.size()));
        return rotated.subList(0, enough);
    }

    private static String explain(Diagnosis diagnosis, Map<String, Integer> reasons) {
        if (diagnosis.nodes() == 0) {
            return "";
        }
        int hopeless = diagnosis.nodes() - diagnosis.crowded().size();
        if (hopeless > 0) {
            reasons.merge(HOPELESS, hopeless, Integer::sum);
        }
        return "preemption: " + Diagnosis.sentence(diagnosis.nodes(), reasons);
    }

    private Outcome.@Nullable Candidate candidate(
            PodInfo pod,
            List<PreemptionFilter> rules,
            ClusterSnapshot cluster,
            int index,
            Map<String, Integer> reasons) {
        NodeInfo node = cluster.nodes().get(index);
        List<PodInfo> lesser =
                node.pods().stream()
                        .filter(other -> other.priority() < pod.priority())
                        .sorted(MOST_IMPORTANT_FIRST)
                        .toList();
        if (lesser.isEmpty()) {
            reasons.merge(NO_VICTIMS, 1, Integer::sum);
            return null;
        }
        if (judge(rules, cluster.without(index, lesser), index) instanceof FilterResult.Rejected why) {
            why.reasons().forEach(reason -> reasons.merge(reason, 1, Integer::sum));
            return null;
        }
        var breaking = PdbViolations.broken(lesser, budgets);
        var victims = victims(rules, cluster, index, protectedFirst(lesser, breaking));
        int broken = (int) victims.stream().filter(one -> breaking.contains(one.uid())).count();
        return new Outcome.Candidate(node.name(), victims, broken);
    }

    private static List<PodInfo> protectedFirst(List<PodInfo> pods, Set<String> breaking) {
        return pods.stream()
                .sorted(Comparator.comparing(pod -> !breaking.contains(pod.uid())))
                .toList();
    }

    /** Keeps every victim that need not leave, beginning with the first one. */
    private static List<PodInfo> victims(
            List<PreemptionFilter> rules, ClusterSnapshot cluster, int index, List<PodInfo> lesser) {
        var victims = new ArrayList<>(lesser);
        for (PodInfo spared : lesser) {
            victims.remove(spared);
            if (judge(rules, cluster.without(index, victims), index) instanceof FilterResult.Rejected) {
                victims.add(spared);
            }
        }
        return victims;
    }

    /** A filter made ready for the Pod, and for a cluster that some other Pods have left. */
    private interface PreemptionFilter {
        @Nullable NodePredicate in(ClusterSnapshot cluster);
    }

    private static PreemptionFilter rule(FilterPlugin filter, PodInfo pod, ClusterSnapshot cluster) {
        if (filter.countsPods()) {
            return smaller -> filter.prepare(pod, smaller);
        }
        var check = filter.prepare(pod, cluster);
        return smaller -> check;
    }

    private static FilterResult judge(List<PreemptionFilter> rules, ClusterSnapshot cluster, int index) {
        for (PreemptionFilter rule : rules) {
            var check = rule.in(cluster);
            if (check != null
                    && check.fits(cluster.nodes().get(index)) instanceof FilterResult.Rejected why) {
                return why;
            }
        }
        return FilterResult.FEASIBLE;
    }

    private static int highestPriority(List<PodInfo> victims) {
        return victims.stream().mapToInt(PodInfo::priority).max().orElse(Integer.MIN_VALUE);
    }

    private static long sumOfPriorities(List<PodInfo> victims) {
        // Upstream's offset: a Pod of negative priority must not make a set of victims cheaper.
        return victims.stream().mapToLong(pod -> pod.priority() + (1L << 31)).sum();
    }
}
