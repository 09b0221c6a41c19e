package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.SpreadConstraint;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Enforces the maximum skew of hard topology spread constraints ({@code DoNotSchedule}). */
public final class PodTopologySpread implements FilterPlugin {

    private static final String MISMATCH = "node(s) didn't match pod topology spread constraints";
    private static final FilterResult TOO_SKEWED = FilterResult.rejected(MISMATCH);
    private static final FilterResult NO_LABEL =
            FilterResult.unresolvable(MISMATCH + " (missing required label)");

    @Override
    public String name() {
        return "PodTopologySpread";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        var cluster = ClusterSnapshot.of(snapshot);
        List<SpreadConstraint> required =
                pod.rules().podAffinity().spread().stream()
                        .filter(SpreadConstraint::required)
                        .toList();
        if (required.isEmpty()) {
            return null;
        }
        var limits =
                required.stream().map(one -> DomainLimit.of(one, required, pod, cluster)).toList();
        return node -> fits(limits, CachedNode.of(node));
    }

    static FilterResult fits(List<DomainLimit> limits, CachedNode node) {
        for (DomainLimit limit : limits) {
            SpreadConstraint constraint = limit.counts().constraint();
            @Nullable String domain = node.description().labels().get(constraint.topologyKey());
            if (domain == null) {
                return NO_LABEL;
            }
            if (limit.counts().in(domain) > limit.maxPods()) {
                return TOO_SKEWED;
            }
        }
        return FilterResult.FEASIBLE;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return EnumSet.of(
                ClusterEvent.NODE_LABELS_CHANGED,
                ClusterEvent.NODE_TAINTS_CHANGED,
                ClusterEvent.POD_FREED,
                ClusterEvent.POD_ASSIGNED);
    }

    /**
     * The Pod limit per topology domain for one constraint.
     *
     * @param maxPods the most matching Pods that a domain may already have to accept the incoming
     *     Pod
     */
    record DomainLimit(TopologySpreadCounts counts, long maxPods) {

        static DomainLimit of(
                SpreadConstraint constraint,
                List<SpreadConstraint> all,
                CachedPod pod,
                ClusterSnapshot cluster) {
            var counts = TopologySpreadCounts.of(constraint, all, pod, cluster);
            int self = constraint.pods().matches(pod.labels()) ? 1 : 0;
            return new DomainLimit(
                    counts, (long) counts.globalMinimum() + constraint.maxSkew() - self);
        }
    }
}
