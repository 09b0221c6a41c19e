package dev.kaptan.scheduler.plugins;

import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/** Filters for Nodes that declare the features that the Pod needs. */
public final class NodeDeclaredFeatures implements FilterPlugin {

    private static final FilterResult MISSING =
            FilterResult.unresolvable("node(s) didn't match Pod's required features");

    @Override
    public String name() {
        return "NodeDeclaredFeatures";
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        Set<String> required = pod.rules().requiredFeatures();
        if (required.isEmpty()) {
            return null;
        }
        return node ->
                CachedNode.of(node).description().declaredFeatures().containsAll(required)
                        ? FilterResult.FEASIBLE
                        : MISSING;
    }

    @Override
    public boolean dependsOnPods() {
        return false;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_FEATURES_CHANGED);
    }
}
