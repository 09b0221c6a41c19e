package dev.kaptan.scheduler.framework;

import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Selects the highest-scoring Node from a sample of feasible Nodes. Each search starts where the
 * previous one ended, so that all Nodes are considered over time. Not thread-safe.
 */
public final class SchedulingAlgorithm {

    private final List<FilterPlugin> filters;
    private final List<ScorePlugin> scores;
    private final List<Extender> extenders;
    private final NodeSampling sampling;
    private final RandomGenerator random;
    private int nextStartIndex;

    public SchedulingAlgorithm(
            List<FilterPlugin> filters,
            List<ScorePlugin> scores,
            NodeSampling sampling,
            RandomGenerator random) {
        this(filters, scores, List.of(), sampling, random);
    }

    /**
     * Creates the algorithm with extenders.
     *
     * @param extenders called in order, each with the Nodes that passed the previous ones
     */
    public SchedulingAlgorithm(
            List<FilterPlugin> filters,
            List<ScorePlugin> scores,
            List<Extender> extenders,
            NodeSampling sampling,
            RandomGenerator random) {
        this.extenders = List.copyOf(extenders);
        this.filters = List.copyOf(filters);
        this.scores = List.copyOf(scores);
        this.sampling = sampling;
        this.random = random;
    }

    public ScheduleResult schedulePod(CachedPod pod, ClusterSnapshot cluster) {
        int nodes = cluster.nodes().size();
        var rejections = new Diagnosis.Collector();
        var feasible = new ArrayList<CachedNode>();
        List<PreparedFilter> checks = prepare(pod, cluster);
        for (PreparedFilter prepared : checks) {
            if (prepared.check() instanceof NodePredicate.RejectAll(String reason)) {
                return new ScheduleResult.Unschedulable(
                        Diagnosis.forAllNodes(nodes, reason, prepared.filter().requeueOn()));
            }
        }
        int evaluated = collectFeasible(checks, cluster, feasible, rejections);
        filterWithExtenders(pod, feasible, rejections);
        if (feasible.isEmpty()) {
            return new ScheduleResult.Unschedulable(rejections.of(nodes));
        }
        nextStartIndex = (nextStartIndex + evaluated) % nodes;
        CachedNode best =
                feasible.size() == 1 ? feasible.getFirst() : selectBest(pod, feasible, cluster);
        return new ScheduleResult.Scheduled(best.name(), evaluated, feasible.size());
    }

    private void filterWithExtenders(
            CachedPod pod, List<CachedNode> feasible, Diagnosis.Collector rejections) {
        for (Extender extender : extenders) {
            if (feasible.isEmpty() || !extender.isInterested(pod)) {
                continue;
            }
            Map<String, String> refusals = extender.filter(pod, List.copyOf(feasible));
            feasible.removeIf(node -> refusals.containsKey(node.name()));
            refusals.values().forEach(rejections::addExtenderRejection);
        }
    }

    private int collectFeasible(
            List<PreparedFilter> checks,
            ClusterSnapshot cluster,
            List<CachedNode> feasible,
            Diagnosis.Collector rejections) {
        NodeTable nodes = cluster.nodes();
        int enough = sampling.feasibleNodesToFind(nodes.size());
        int evaluated = 0;
        while (evaluated < nodes.size() && feasible.size() < enough) {
            int index = (nextStartIndex + evaluated) % nodes.size();
            if (passes(index, nodes.get(index), checks, rejections)) {
                feasible.add(nodes.get(index));
            }
            evaluated++;
        }
        return evaluated;
    }

    private List<PreparedFilter> prepare(CachedPod pod, ClusterSnapshot cluster) {
        var prepared = new ArrayList<PreparedFilter>(filters.size());
        for (FilterPlugin filter : filters) {
            @Nullable NodePredicate check = filter.preFilter(pod, cluster);
            if (check != null) {
                prepared.add(new PreparedFilter(filter, check));
            }
        }
        return prepared;
    }

    /** Runs the filters. As upstream, only the first rejection is recorded. */
    private static boolean passes(
            int index,
            CachedNode node,
            List<PreparedFilter> checks,
            Diagnosis.Collector rejections) {
        for (int i = 0; i < checks.size(); i++) {
            PreparedFilter prepared = checks.get(i);
            if (prepared.check().filter(node) instanceof FilterResult.Rejected rejected) {
                rejections.add(index, prepared.filter(), rejected);
                return false;
            }
        }
        return true;
    }

    private CachedNode selectBest(
            CachedPod pod, List<CachedNode> feasible, ClusterSnapshot cluster) {
        long[] totals = new long[feasible.size()];
        for (ScorePlugin score : scores) {
            if (score.appliesTo(pod, cluster)) {
                long[] rated = score.score(pod, feasible, cluster);
                for (int i = 0; i < totals.length; i++) {
                    totals[i] += score.weight() * rated[i];
                }
            }
        }
        for (Extender extender : extenders) {
            long @Nullable [] rated =
                    extender.isInterested(pod) ? extender.prioritize(pod, feasible) : null;
            for (int i = 0; rated != null && i < totals.length; i++) {
                totals[i] += rated[i];
            }
        }
        return feasible.get(indexOfHighest(totals));
    }

    /** Returns the index of the highest total in one pass, breaking ties uniformly at random. */
    private int indexOfHighest(long[] totals) {
        int chosen = 0;
        int equals = 1;
        for (int i = 1; i < totals.length; i++) {
            if (totals[i] > totals[chosen]) {
                chosen = i;
                equals = 1;
            } else if (totals[i] == totals[chosen] && random.nextInt(++equals) == 0) {
                chosen = i;
            }
        }
        return chosen;
    }

    private record PreparedFilter(FilterPlugin filter, NodePredicate check) {}
}
