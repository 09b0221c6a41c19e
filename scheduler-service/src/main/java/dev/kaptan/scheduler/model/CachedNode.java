package dev.kaptan.scheduler.model;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.plugin.scheduler.NodeInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A Node with its Pods and their total requests. Immutable: each change returns a copy. */
public final class CachedNode implements NodeInfo {

    private final NodeDescription description;
    private final CachedPod[] pods;
    private final ComputeResourceAmounts requested;
    private final long scoredCpuMillis;
    private final long scoredMemoryBytes;
    private final List<HostPort> hostPorts;
    private final Map<String, Integer> podsByOwner;

    private CachedNode(
            NodeDescription description,
            CachedPod[] pods,
            ComputeResourceAmounts requested,
            long scoredCpuMillis,
            long scoredMemoryBytes,
            List<HostPort> hostPorts,
            Map<String, Integer> podsByOwner) {
        this.description = description;
        this.pods = pods;
        this.requested = requested;
        this.scoredCpuMillis = scoredCpuMillis;
        this.scoredMemoryBytes = scoredMemoryBytes;
        this.hostPorts = hostPorts;
        this.podsByOwner = podsByOwner;
    }

    public static CachedNode empty(NodeDescription description) {
        return new CachedNode(
                description,
                new CachedPod[0],
                ComputeResourceAmounts.NONE,
                0,
                0,
                List.of(),
                Map.of());
    }

    public CachedNode withDescription(NodeDescription changed) {
        return new CachedNode(
                changed,
                pods,
                requested,
                scoredCpuMillis,
                scoredMemoryBytes,
                hostPorts,
                podsByOwner);
    }

    public CachedNode with(CachedPod pod) {
        CachedPod[] more = Arrays.copyOf(pods, pods.length + 1);
        more[pods.length] = pod;
        return recounted(more, pod, 1);
    }

    /** Returns this Node without the Pod with this UID, or itself if it has no such Pod. */
    public CachedNode without(String uid) {
        for (int i = 0; i < pods.length; i++) {
            if (pods[i].uid().equals(uid)) {
                CachedPod[] fewer = Arrays.copyOf(pods, pods.length - 1);
                System.arraycopy(pods, i + 1, fewer, i, fewer.length - i);
                return recounted(fewer, pods[i], -1);
            }
        }
        return this;
    }

    private CachedNode recounted(CachedPod[] nowOnIt, CachedPod changed, int sign) {
        PodResourceDemand demand = changed.demand();
        return new CachedNode(
                description,
                nowOnIt,
                sign > 0 ? requested.plus(demand.requests()) : requested.minus(demand.requests()),
                scoredCpuMillis + sign * demand.scoredCpuMillis(),
                scoredMemoryBytes + sign * demand.scoredMemoryBytes(),
                demand.hostPorts().isEmpty() ? hostPorts : portsOf(nowOnIt),
                counted(changed.owner(), sign));
    }

    private static List<HostPort> portsOf(CachedPod[] pods) {
        var ports = new ArrayList<HostPort>();
        for (CachedPod pod : pods) {
            ports.addAll(pod.demand().hostPorts());
        }
        return List.copyOf(ports);
    }

    private Map<String, Integer> counted(@Nullable String owner, int sign) {
        if (owner == null) {
            return podsByOwner;
        }
        var counts = new HashMap<>(podsByOwner);
        if (counts.merge(owner, sign, Integer::sum) == 0) {
            counts.remove(owner);
        }
        return Map.copyOf(counts);
    }

    /** Returns the complete model behind the view that a plugin gets. */
    public static CachedNode of(NodeInfo node) {
        return (CachedNode) node;
    }

    /** Returns the complete models behind the views that a plugin gets. */
    @SuppressWarnings("unchecked") // the scheduler has no other implementation
    public static List<CachedNode> of(List<? extends NodeInfo> nodes) {
        return (List<CachedNode>) nodes;
    }

    @Override
    public String name() {
        return description.name();
    }

    @Override
    public Map<String, String> labels() {
        return description.labels();
    }

    @Override
    public long allocatable(String resource) {
        return description.allocatable().get(resource);
    }

    @Override
    public long requested(String resource) {
        return requested.get(resource);
    }

    public NodeDescription description() {
        return description;
    }

    @Override
    public List<CachedPod> pods() {
        return Collections.unmodifiableList(Arrays.asList(pods));
    }

    public int podCount() {
        return pods.length;
    }

    public ComputeResourceAmounts requested() {
        return requested;
    }

    public long scoredCpuMillis() {
        return scoredCpuMillis;
    }

    public long scoredMemoryBytes() {
        return scoredMemoryBytes;
    }

    public List<HostPort> hostPorts() {
        return hostPorts;
    }

    /** Returns the number of the owner's Pods on this Node. */
    public int podsOf(String owner) {
        return podsByOwner.getOrDefault(owner, 0);
    }
}
