package dev.kaptan.scheduler.plugins;

import dev.kaptan.scheduler.cache.ClusterSnapshot;
import dev.kaptan.scheduler.framework.FilterPlugin;
import dev.kaptan.scheduler.framework.FilterResult;
import dev.kaptan.scheduler.framework.NodePredicate;
import dev.kaptan.scheduler.model.ClusterEvent;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodInfo;
import dev.kaptan.scheduler.model.Resources;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/** Rejects Nodes without enough free resources, and names every resource that is short. */
public final class NodeResourcesFit implements FilterPlugin {
    private final Set<String> ignored;

    public NodeResourcesFit() {
        this(Set.of());
    }

    /**
     * @param ignored extended resources that somebody else looks after, and groups of them, which
     *     end with a slash
     */
    public NodeResourcesFit(Set<String> ignored) {
        this.ignored = Set.copyOf(ignored);
    }

    @Override
    public String name() {
        return "NodeResourcesFit";
    }

    @Override
    public NodePredicate prepare(PodInfo pod, ClusterSnapshot cluster) {
        Resources asked = counted(pod.demand().requests());
        return node -> fits(asked, node);
    }

    private Resources counted(Resources asked) {
        if (ignored.isEmpty() || asked.extended().isEmpty()) {
            return asked;
        }
        var extended = new HashMap<>(asked.extended());
        extended.keySet().removeIf(this::isIgnored);
        return new Resources(
                asked.cpuMillis(), asked.memoryBytes(), asked.ephemeralBytes(), extended);
    }

    private boolean isIgnored(String name) {
        return ignored.contains(name) || ignored.contains(name.substring(0, name.indexOf('/') + 1));
    }

    static FilterResult fits(PodInfo pod, NodeInfo node) {
        return fits(pod.demand().requests(), node);
    }

    private static FilterResult fits(Resources asked, NodeInfo node) {
        return hasRoom(asked, node) ? FilterResult.FEASIBLE : explain(asked, node);
    }

    private static boolean hasRoom(Resources asked, NodeInfo node) {
        Resources total = node.description().allocatable();
        Resources taken = node.requested();
        return node.podCount() < node.description().maxPods()
                && holds(asked.cpuMillis(), taken.cpuMillis(), total.cpuMillis())
                && holds(asked.memoryBytes(), taken.memoryBytes(), total.memoryBytes())
                && holds(asked.ephemeralBytes(), taken.ephemeralBytes(), total.ephemeralBytes())
                && (asked.extended().isEmpty() || shortExtended(asked, taken, total).isEmpty());
    }

    /** A Pod without requests fits on an overcommitted node. */
    private static boolean holds(long asked, long taken, long total) {
        return asked == 0 || asked <= total - taken;
    }

    private static List<String> shortExtended(Resources asked, Resources taken, Resources total) {
        return asked.extended().keySet().stream()
                .filter(name ->
                        !holds(asked.extended(name), taken.extended(name), total.extended(name)))
                .toList();
    }

    private static FilterResult explain(Resources asked, NodeInfo node) {
        Resources total = node.description().allocatable();
        Resources taken = node.requested();
        var reasons = new ArrayList<String>();
        if (node.podCount() >= node.description().maxPods()) {
            reasons.add("Too many pods");
        }
        if (!holds(asked.cpuMillis(), taken.cpuMillis(), total.cpuMillis())) {
            reasons.add("Insufficient cpu");
        }
        if (!holds(asked.memoryBytes(), taken.memoryBytes(), total.memoryBytes())) {
            reasons.add("Insufficient memory");
        }
        if (!holds(asked.ephemeralBytes(), taken.ephemeralBytes(), total.ephemeralBytes())) {
            reasons.add("Insufficient ephemeral-storage");
        }
        shortExtended(asked, taken, total).forEach(name -> reasons.add("Insufficient " + name));
        return new FilterResult.Rejected(reasons, fitsAlone(asked, node));
    }

    private static boolean fitsAlone(Resources asked, NodeInfo node) {
        Resources total = node.description().allocatable();
        return node.description().maxPods() > 0
                && holds(asked.cpuMillis(), 0, total.cpuMillis())
                && holds(asked.memoryBytes(), 0, total.memoryBytes())
                && holds(asked.ephemeralBytes(), 0, total.ephemeralBytes())
                && shortExtended(asked, Resources.NONE, total).isEmpty();
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_ALLOCATABLE_CHANGED, ClusterEvent.POD_FREED);
    }
}
