package dev.kaptan.agent.simulated;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Up to 1,024 simulated nodes that share one client and its informers. Thread-safe. */
public final class SimulatedNodes implements AutoCloseable {

    /** The range from which each node takes a /24 for its Pods. */
    public static final String POD_RANGE = "10.244.0.0/14";

    /** The range from which each node takes a /64 for its Pods. */
    public static final String IPV6_POD_RANGE = "fd00:10:244::/54";

    public static final int MAX_NODES = 1024;

    /**
     * With the value {@code true}, this label asks for a Node to be simulated as it is described.
     */
    public static final String LABEL = "kaptan.dev/simulated";

    /** The resources that a Pod may have to wait for. */
    private static final List<String> REFERENCED =
            List.of("configmaps", "secrets", "persistentvolumeclaims");

    private final SharedInformers informers;
    private final Store<Pod> pods;
    private final Map<String, SimulatedNode> nodes = new ConcurrentSkipListMap<>();

    /** The UIDs of the adopted Nodes, by name. */
    private final Map<String, String> described = new ConcurrentHashMap<>();

    private final ClusterIpFamily family;
    private final SimulationContext context;

    /**
     * Creates the nodes without any request. The caller starts the informers.
     *
     * @param labels labels of every Node, in addition to the well-known ones
     * @throws IllegalArgumentException if there are more than 1,024 names
     */
    public SimulatedNodes(
            List<String> names,
            Map<String, String> labels,
            ClusterIpFamily family,
            SharedInformers informers,
            SimulationContext context) {
        if (names.size() > MAX_NODES) {
            throw new IllegalArgumentException(
                    "at most 1024 nodes can be simulated, not " + names.size());
        }
        this.informers = informers;
        this.family = family;
        this.context = context;
        pods =
                informers
                        .of(Pod.class)
                        .index(CacheIndex.podsByNode())
                        .index(
                                new CacheIndex<>(
                                        SimulatedNode.PODS_BY_UID,
                                        pod -> List.of(PodAccessors.uid(pod))))
                        .store();
        var objects = informers.of(Node.class).store();
        for (var name : names) {
            var podCidrs =
                    family.select(
                            IpPrefix.parse(POD_RANGE).subnet(24, nodes.size()).toString(),
                            IpPrefix.parse(IPV6_POD_RANGE).subnet(64, nodes.size()).toString());
            nodes.put(
                    name,
                    new SimulatedNode(name, labels, podCidrs, family, objects, pods, context));
        }
    }

    /**
     * Creates the Node objects.
     *
     * @param withPodCidrs whether to set {@code spec.podCIDR}, which requires that the cluster's
     *     Pod CIDR is {@link #POD_RANGE}
     */
    public void register(boolean withPodCidrs) {
        nodes.values().forEach(node -> node.register(withPodCidrs));
    }

    /** Runs the Pods that are bound to the nodes, from now on. */
    public void runPods() {
        informers.of(Pod.class).handle(InformerEventHandler.onAny(this::onPodChange));
        for (var resource : REFERENCED) {
            informers
                    .of(WatchedResource.metadata("v1", resource))
                    .handle(InformerEventHandler.onAny(this::retryPendingPods));
        }
    }

    /** Also simulates each Node that has the {@link #LABEL}, once it has a Pod CIDR (ADR 126). */
    public void adoptDescribedNodes() {
        // The timer's thread may block on requests, and keeps the changes in order.
        informers
                .of(Node.class)
                .handle(
                        InformerEventHandler.onAny(node -> {
                            var name = node.getMetadata().getName();
                            if (isDescribed(node) || described.containsKey(name)) {
                                context.timers().after(Duration.ZERO, () -> syncDescribed(name));
                            }
                        }));
    }

    private static boolean isDescribed(Node node) {
        return "true".equals(node.getMetadata().getLabels().get(LABEL))
                && node.getSpec() != null
                && !node.getSpec().getPodCIDRs().isEmpty();
    }

    private void syncDescribed(String name) {
        var objects = informers.of(Node.class).store();
        var object = objects.get(null, name);
        var known = nodes.get(name);
        if (known != null
                && described.containsKey(name)
                && (object == null || !object.getMetadata().getUid().equals(described.get(name)))) {
            described.remove(name);
            nodes.remove(name);
            known.stop();
        }
        if (object != null
                && isDescribed(object)
                && !nodes.containsKey(name)
                && nodes.size() < MAX_NODES) {
            var node =
                    new SimulatedNode(
                            name,
                            Map.of(),
                            object.getSpec().getPodCIDRs(),
                            family,
                            objects,
                            pods,
                            context);
            node.adopt(object);
            described.put(name, object.getMetadata().getUid());
            nodes.put(name, node);
            pods.byIndex(CacheIndex.NODE, name).forEach(this::onPodChange);
        }
    }

    private @Nullable SimulatedNode nodeOf(Pod pod) {
        var name = pod.getSpec().getNodeName();
        return name == null ? null : nodes.get(name);
    }

    private void onPodChange(Pod pod) {
        var node = nodeOf(pod);
        if (node != null) {
            node.kubelet().wake(PodAccessors.uid(pod));
        }
    }

    /** Retries at once. A kubelet would wait for its backoff, which only slows a test down. */
    private void retryPendingPods(HasMetadata referenced) {
        for (var pod : pods.inNamespace(referenced.getMetadata().getNamespace())) {
            var kubelet = kubeletOf(pod);
            if (kubelet != null && "Pending".equals(pod.getStatus().getPhase())) {
                kubelet.retryConfigErrors(PodAccessors.uid(pod));
            }
        }
    }

    /** Returns the kubelet that runs a Pod, or null if there is none. */
    public @Nullable SimulatedKubelet kubeletOf(Pod pod) {
        var node = nodeOf(pod);
        return node == null ? null : node.existingKubelet();
    }

    /** Returns a Pod from the informer cache, or null. */
    public @Nullable Pod pod(String namespace, String name) {
        return pods.get(namespace, name);
    }

    /** Renews the Lease of every node. Without heartbeats, the node controller evicts the Pods. */
    public void sendHeartbeats() {
        nodes.values().forEach(SimulatedNode::sendHeartbeat);
    }

    /** Syncs all Pods. Call this after the clock has jumped or the script has changed. */
    public void resync() {
        kubelets().forEach(SimulatedKubelet::resync);
    }

    /** Makes the running containers that match print a behavior's lines and exit as it says. */
    public void applyToRunning(
            BiPredicate<Pod, PodContainer> selector, SimulatedBehavior behavior) {
        kubelets().forEach(kubelet -> kubelet.apply(selector, behavior));
    }

    /** Returns whether every Pod worker is waiting for a change or for a future time. */
    public boolean isIdle() {
        return kubelets().allMatch(SimulatedKubelet::isIdle);
    }

    private Stream<SimulatedKubelet> kubelets() {
        return nodes.values().stream().map(SimulatedNode::existingKubelet).filter(Objects::nonNull);
    }

    /**
     * Disconnects a node, so that it neither reports status nor terminates Pods.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void lose(String name) {
        node(name).lose();
    }

    /**
     * Reconnects a lost node, which then syncs its Pods.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void recover(String name) {
        node(name).recover();
    }

    private SimulatedNode node(String name) {
        var node = nodes.get(name);
        if (node == null) {
            throw new IllegalArgumentException(
                    "there is no node '" + name + "'; the nodes are " + nodes.keySet());
        }
        return node;
    }

    /** Stops all Pod workers. The Node objects remain. */
    @Override
    public void close() {
        nodes.values().forEach(SimulatedNode::stop);
    }
}
