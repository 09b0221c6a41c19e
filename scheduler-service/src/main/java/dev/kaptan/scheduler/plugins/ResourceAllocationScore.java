package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.config.ScoringStrategy;
import dev.kaptan.scheduler.config.ScoringStrategy.Type;
import dev.kaptan.scheduler.config.ScoringStrategy.UtilizationShapePoint;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodResourceDemand;

import java.util.List;

/**
 * Scores Nodes by the utilization of the resources that a profile configures, with upstream's
 * formulas.
 */
public final class ResourceAllocationScore implements ScorePlugin {
    /** The factor that scales shape scores (0 to 10) to plugin scores. */
    private static final long SHAPE_SCALE = MAX_SCORE / 10;

    private final ScoringStrategy strategy;

    public ResourceAllocationScore(ScoringStrategy strategy) {
        this.strategy = strategy;
    }

    @Override
    public String name() {
        return "NodeResourcesFit";
    }

    @Override
    public long[] score(PodInfo info, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var feasible = CachedNode.of(nodes);
        long[] scores = new long[feasible.size()];
        for (int i = 0; i < scores.length; i++) {
            scores[i] = score(pod.demand(), feasible.get(i));
        }
        return scores;
    }

    private long score(PodResourceDemand demand, CachedNode node) {
        boolean byShape = strategy.type() == Type.REQUESTED_TO_CAPACITY_RATIO;
        long sum = 0;
        long weights = 0;
        for (var resource : strategy.weights().entrySet()) {
            var amounts = ResourceUtilization.of(resource.getKey(), demand, node, true);
            long score = amounts.total() == 0 ? 0 : score(amounts);
            if (amounts.total() > 0 && (score > 0 || !byShape)) {
                sum += score * resource.getValue();
                weights += resource.getValue();
            }
        }
        if (weights == 0) {
            return 0;
        }
        return byShape ? Math.round((double) sum / weights) : sum / weights;
    }

    private long score(ResourceUtilization amounts) {
        long total = amounts.total();
        long taken = Math.min(amounts.taken(), total);
        return switch (strategy.type()) {
            case LEAST_ALLOCATED -> (total - taken) * MAX_SCORE / total;
            case MOST_ALLOCATED -> taken * MAX_SCORE / total;
            case REQUESTED_TO_CAPACITY_RATIO -> interpolate(taken * 100 / total);
        };
    }

    /** Evaluates the piecewise linear function through the shape's points. */
    private long interpolate(long utilization) {
        List<UtilizationShapePoint> shape = strategy.shape();
        for (int i = 0; i < shape.size(); i++) {
            UtilizationShapePoint right = shape.get(i);
            if (utilization <= right.utilization()) {
                if (i == 0) {
                    return right.score() * SHAPE_SCALE;
                }
                UtilizationShapePoint left = shape.get(i - 1);
                long rise = (right.score() - left.score()) * SHAPE_SCALE;
                return left.score() * SHAPE_SCALE
                        + rise
                                * (utilization - left.utilization())
                                / (right.utilization() - left.utilization());
            }
        }
        return shape.getLast().score() * SHAPE_SCALE;
    }
}
