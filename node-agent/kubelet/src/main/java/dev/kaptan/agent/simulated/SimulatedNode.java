package dev.kaptan.agent.simulated;

import dev.kaptan.agent.admission.PredicateAdmitHandler.NodeSource;
import dev.kaptan.agent.node.NodeReservation;
import dev.kaptan.agent.node.NodeSettings;
import dev.kaptan.agent.node.SimulatedNodeReporter;
import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Store;
import dev.kaptan.helpers.net.ClusterIpFamily;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/** One simulated node. Its kubelet is created for its first Pod, so an empty node costs little. */
final class SimulatedNode implements NodeSource {

    private static final String ADDRESS = "127.0.0.1";
    static final String PODS_BY_UID = "uid";

    private static final int KUBELET_PORT = 10250;
    private static final int MAX_PODS = 110;

    private final String name;

    private final List<String> addresses;
    private final SimulationContext context;
    private final Store<Node> nodes;
    private final Store<Pod> pods;
    private final SimulatedNodeReporter reporter;
    private volatile List<String> podCidrs = List.of();
    private volatile boolean registered;
    private @Nullable SimulatedKubelet kubelet;
    private boolean connected = true;

    SimulatedNode(
            String name,
            Map<String, String> labels,
            ClusterIpFamily family,
            Store<Node> nodes,
            Store<Pod> pods,
            SimulationContext context) {
        this.name = name;

        this.addresses = family.select(ADDRESS, "::1");
        this.nodes = nodes;
        this.pods = pods;
        this.context = context;
        var settings =
                new NodeSettings(
                        name,
                        addresses,
                        ADDRESS,
                        KUBELET_PORT,
                        labels,
                        MAX_PODS,
                        1,
                        NodeReservation.NONE);
        reporter =
                new SimulatedNodeReporter(
                        context.client(), settings, ContainerSimulator.NODE, context.clock());
    }

    /** Sets the ranges of its Pods' addresses. It cannot run a Pod before. */
    void setPodCidrs(List<String> cidrs) {
        podCidrs = List.copyOf(cidrs);
    }

    boolean hasPodCidrs() {
        return !podCidrs.isEmpty();
    }

    /**
     * Registers once, and returns whether it has done so now. An existing Node keeps its Pod CIDRs.
     */
    boolean register(List<String> cidrs) {
        if (registered) {
            return false;
        }
        var known = nodes.get(null, name);
        var stored =
                (known != null && Readiness.isNodeReady(known) ? known : reporter.register(cidrs))
                        .getSpec();
        if (stored != null && !stored.getPodCIDRs().isEmpty()) {
            setPodCidrs(stored.getPodCIDRs());
        }
        registered = true;
        return true;
    }

    void adopt(Node described) {
        reporter.adopt(described);
    }

    void sendHeartbeat() {
        var node = cached();
        if (node != null) {
            reporter.sendHeartbeat(node);
        }
    }

    /** Returns the kubelet, or null if no Pod was ever bound to this node. */
    synchronized @Nullable SimulatedKubelet existingKubelet() {
        return kubelet;
    }

    synchronized SimulatedKubelet kubelet() {
        if (kubelet == null) {
            kubelet =
                    new SimulatedKubelet(
                            name, podCidrs, addresses, this, this::pod, this::pods, context);
            if (connected) {
                kubelet.start();
            }
        }
        return kubelet;
    }

    private @Nullable Pod pod(String uid) {
        var found = pods.byIndex(PODS_BY_UID, uid);
        return found.isEmpty() ? null : SimulatedPodRewriter.of(found.getFirst());
    }

    private List<Pod> pods() {
        return pods.byIndex(CacheIndex.NODE, name);
    }

    void lose() {
        stop();
        reporter.reportUnreachable();
    }

    void recover() {
        reporter.reportReady();
        synchronized (this) {
            if (!connected && kubelet != null) {
                kubelet.start();
            }
            connected = true;
        }
    }

    synchronized void stop() {
        connected = false;
        if (kubelet != null) {
            kubelet.stop();
        }
    }

    /** Reads the Node from the API server until the informer has it, so that no Pod must wait. */
    @Override
    public @Nullable Node cached() {
        var node = nodes.get(null, name);
        return node == null ? current() : node;
    }

    @Override
    public @Nullable Node current() {
        return context.client().nodes().withName(name).get();
    }
}
