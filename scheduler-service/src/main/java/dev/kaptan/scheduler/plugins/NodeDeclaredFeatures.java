package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.PodInfo;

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
    public @Nullable NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        Set<String> required = pod.rules().requiredFeatures();
        if (required.isEmpty()) {
            return null;
        }
        return node ->
                node.description().declaredFeatures().containsAll(required)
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
