package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.cache.NodeTable;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.SpreadConstraint;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The number of selected Pods in each topology domain of a spread constraint. */
record TopologySpreadCounts(SpreadConstraint constraint, Map<String, Integer> byDomain) {

    /**
     * Counts the matching Pods per domain. Skips Nodes that lack the topology key of any
     * constraint, or that {@code nodeAffinityPolicy} or {@code nodeTaintsPolicy} excludes.
     */
    static TopologySpreadCounts of(
            SpreadConstraint constraint,
            List<SpreadConstraint> all,
            CachedPod pod,
            ClusterSnapshot cluster) {
        var counts = new HashMap<String, Integer>();
        NodeTable nodes = cluster.nodes();
        for (int i = 0; i < nodes.size(); i++) {
            CachedNode node = nodes.get(i);
            @Nullable String domain = node.description().labels().get(constraint.topologyKey());
            if (domain != null && hasAllKeys(node, all) && isEligible(constraint, pod, node)) {
                counts.merge(domain, selectedOn(node, constraint, pod), Integer::sum);
            }
        }
        return new TopologySpreadCounts(constraint, counts);
    }

    private static boolean hasAllKeys(CachedNode node, List<SpreadConstraint> all) {
        for (SpreadConstraint constraint : all) {
            if (!node.description().labels().containsKey(constraint.topologyKey())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isEligible(SpreadConstraint constraint, CachedPod pod, CachedNode node) {
        return (!constraint.honorsAffinity()
                        || NodeAffinity.fits(pod, node) instanceof FilterResult.Feasible)
                && (!constraint.honorsTaints()
                        || TaintToleration.fits(pod, node) instanceof FilterResult.Feasible);
    }

    private static int selectedOn(CachedNode node, SpreadConstraint constraint, CachedPod pod) {
        int selected = 0;
        for (CachedPod other : node.pods()) {
            if (!other.stage().terminating()
                    && other.id().namespace().equals(pod.id().namespace())
                    && constraint.pods().matches(other.labels())) {
                selected++;
            }
        }
        return selected;
    }

    int in(String domain) {
        return byDomain.getOrDefault(domain, 0);
    }

    /**
     * Returns the lowest count of any domain, or 0 if there are fewer domains than {@code
     * minDomains}.
     */
    int globalMinimum() {
        if (byDomain.size() < constraint.minDomains()) {
            return 0;
        }
        return byDomain.values().stream().mapToInt(Integer::intValue).min().orElse(0);
    }
}
