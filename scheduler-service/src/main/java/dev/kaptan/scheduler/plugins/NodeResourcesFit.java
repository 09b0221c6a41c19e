package dev.kaptan.scheduler.plugins;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.scheduler.device.DeviceLookup;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Rejects Nodes without enough free resources and reports every insufficient resource. */
public final class NodeResourcesFit implements FilterPlugin {
    private final Set<String> ignored;
    private final DeviceLookup devices;

    public NodeResourcesFit() {
        this(Set.of(), DeviceLookup.NONE);
    }

    /**
     * Creates the filter.
     *
     * @param ignored the extended resources to ignore; an entry that ends with a slash ignores a
     *     whole resource group
     */
    public NodeResourcesFit(Set<String> ignored, DeviceLookup devices) {
        this.devices = devices;
        this.ignored = Set.copyOf(ignored);
    }

    @Override
    public String name() {
        return "NodeResourcesFit";
    }

    @Override
    public NodePredicate preFilter(PodInfo info, Snapshot snapshot) {
        var pod = CachedPod.of(info);
        ComputeResourceAmounts requested = withoutIgnored(pod.demand().requests());
        Set<String> provided = devices.extendedResourcesOf(pod);
        if (provided.isEmpty()) {
            return node -> fits(requested, CachedNode.of(node));
        }
        // DynamicResources checks the resources that devices provide and the Node does not
        // advertise.
        return node ->
                fits(
                        without(
                                requested,
                                name ->
                                        provided.contains(name)
                                                && CachedNode.of(node)
                                                                .description()
                                                                .allocatable()
                                                                .extended(name)
                                                        == 0),
                        CachedNode.of(node));
    }

    private ComputeResourceAmounts withoutIgnored(ComputeResourceAmounts requested) {
        return ignored.isEmpty() || requested.extended().isEmpty()
                ? requested
                : without(requested, this::isIgnored);
    }

    private static ComputeResourceAmounts without(
            ComputeResourceAmounts requested, Predicate<String> skipped) {
        var extended = new HashMap<>(requested.extended());
        extended.keySet().removeIf(skipped);
        return new ComputeResourceAmounts(
                requested.cpuMillis(),
                requested.memoryBytes(),
                requested.ephemeralBytes(),
                extended);
    }

    private boolean isIgnored(String name) {
        return ignored.contains(name) || ignored.contains(name.substring(0, name.indexOf('/') + 1));
    }

    static FilterResult fits(CachedPod pod, CachedNode node) {
        return fits(pod.demand().requests(), node);
    }

    private static FilterResult fits(ComputeResourceAmounts requested, CachedNode node) {
        return hasCapacity(requested, node) ? FilterResult.FEASIBLE : explain(requested, node);
    }

    private static boolean hasCapacity(ComputeResourceAmounts requested, CachedNode node) {
        ComputeResourceAmounts total = node.description().allocatable();
        ComputeResourceAmounts taken = node.requested();
        return node.podCount() < node.description().maxPods()
                && isSufficient(requested.cpuMillis(), taken.cpuMillis(), total.cpuMillis())
                && isSufficient(requested.memoryBytes(), taken.memoryBytes(), total.memoryBytes())
                && isSufficient(
                        requested.ephemeralBytes(), taken.ephemeralBytes(), total.ephemeralBytes())
                && (requested.extended().isEmpty()
                        || insufficientExtended(requested, taken, total).isEmpty());
    }

    /**
     * Returns whether a request fits. A request of zero always fits, even on an overcommitted Node.
     */
    private static boolean isSufficient(long requested, long taken, long total) {
        return requested == 0 || requested <= total - taken;
    }

    private static List<String> insufficientExtended(
            ComputeResourceAmounts requested,
            ComputeResourceAmounts taken,
            ComputeResourceAmounts total) {
        return requested.extended().keySet().stream()
                .filter(name ->
                        !isSufficient(
                                requested.extended(name),
                                taken.extended(name),
                                total.extended(name)))
                .toList();
    }

    private static FilterResult explain(ComputeResourceAmounts requested, CachedNode node) {
        ComputeResourceAmounts total = node.description().allocatable();
        ComputeResourceAmounts taken = node.requested();
        var reasons = new ArrayList<String>();
        if (node.podCount() >= node.description().maxPods()) {
            reasons.add("Too many pods");
        }
        if (!isSufficient(requested.cpuMillis(), taken.cpuMillis(), total.cpuMillis())) {
            reasons.add("Insufficient cpu");
        }
        if (!isSufficient(requested.memoryBytes(), taken.memoryBytes(), total.memoryBytes())) {
            reasons.add("Insufficient memory");
        }
        if (!isSufficient(
                requested.ephemeralBytes(), taken.ephemeralBytes(), total.ephemeralBytes())) {
            reasons.add("Insufficient ephemeral-storage");
        }
        insufficientExtended(requested, taken, total)
                .forEach(name -> reasons.add("Insufficient " + name));
        return new FilterResult.Rejected(reasons, fitsOnEmptyNode(requested, node));
    }

    private static boolean fitsOnEmptyNode(ComputeResourceAmounts requested, CachedNode node) {
        ComputeResourceAmounts total = node.description().allocatable();
        return node.description().maxPods() > 0
                && isSufficient(requested.cpuMillis(), 0, total.cpuMillis())
                && isSufficient(requested.memoryBytes(), 0, total.memoryBytes())
                && isSufficient(requested.ephemeralBytes(), 0, total.ephemeralBytes())
                && insufficientExtended(requested, ComputeResourceAmounts.NONE, total).isEmpty();
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return Set.of(ClusterEvent.NODE_ALLOCATABLE_CHANGED, ClusterEvent.POD_FREED);
    }
}
