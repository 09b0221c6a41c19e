package dev.kaptan.agent.simulated;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodContainer;
import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.net.Ipv6Ranges;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.service.concurrent.Futures;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Up to 5,000 simulated nodes that share one client and its informers. Thread-safe. */
public final class SimulatedNodes implements AutoCloseable {

    /** The range from which each node takes a /24 for its Pods. */
    public static final String POD_RANGE = "10.244.0.0/14";

    /** How many nodes {@link #POD_RANGE} has a subnet for. */
    public static final int NODES_IN_POD_RANGE = 1024;

    /** Upstream's limit for a cluster. */
    public static final int MAX_NODES = 5000;

    private static final String LARGE_POD_RANGE = "10.224.0.0/11";
    private static final int PARALLEL_REGISTRATIONS = 16;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(SimulatedNodes.class);

    /**
     * With the value {@code true}, this label asks for a Node to be simulated as it is described.
     */
    public static final String LABEL = "kaptan.dev/simulated";

    /** The resources that a Pod may have to wait for. */
    private static final List<String> REFERENCED =
            List.of("configmaps", "secrets", "persistentvolumeclaims");

    private final SharedInformers informers;
    private final List<String> names;
    private final Map<String, SimulatedNode> nodes = new ConcurrentSkipListMap<>();
    private final AtomicBoolean runsPods = new AtomicBoolean();

    /** Null until there is a node, so that a cluster without any does not index its Pods. */
    private volatile @Nullable Store<Pod> pods;

    /** The UIDs of the adopted Nodes, by name. */
    private final Map<String, String> described = new ConcurrentHashMap<>();

    private final ClusterIpFamily family;
    private final SimulationContext context;

    /**
     * Creates the nodes without any request. The caller starts the informers.
     *
     * @param labels labels of every Node, in addition to the well-known ones
     * @throws UserException if there are more than 5,000 names
     */
    public SimulatedNodes(
            List<String> names,
            Map<String, String> labels,
            ClusterIpFamily family,
            SharedInformers informers,
            SimulationContext context) {
        if (names.size() > MAX_NODES) {
            throw new UserException(
                    "at most %d nodes can be simulated, not %d".formatted(MAX_NODES, names.size()));
        }
        this.informers = informers;
        this.family = family;
        this.context = context;
        this.names = List.copyOf(names);
        names.forEach(name -> nodes.put(name, newNode(name, labels)));
    }

    /** Returns the range that has a /24 for each of that many nodes. */
    public static IpPrefix podRange(int nodes) {
        return IpPrefix.parseSubnet(nodes > NODES_IN_POD_RANGE ? LARGE_POD_RANGE : POD_RANGE);
    }

    private SimulatedNode newNode(String name, Map<String, String> labels) {
        return new SimulatedNode(
                name, labels, family, informers.of(Node.class).store(), pods(), context);
    }

    private Store<Pod> pods() {
        var store = pods;
        if (store == null) {
            store =
                    informers
                            .of(Pod.class)
                            .index(CacheIndex.podsByNode())
                            .index(
                                    new CacheIndex<>(
                                            SimulatedNode.PODS_BY_UID,
                                            pod -> List.of(PodAccessors.uid(pod))))
                            .store();
            pods = store;
        }
        return store;
    }

    /** Returns the Pod CIDRs at an index of a range from {@link #podRange}, one for each family. */
    public static List<String> podCidrs(IpPrefix range, ClusterIpFamily family, int index) {
        return family.select(
                range.subnet(24, index).toString(),
                Ipv6Ranges.ofPods(range).subnet(64, index).toString());
    }

    /**
     * Creates the Node objects, or reports them as Ready.
     *
     * @param podCidrs returns those of a new Node by the index of its name. A node without any
     *     learns the controller manager's in {@link #adoptDescribedNodes}
     * @throws KubernetesClientException if a request fails; another call continues with the
     *     remaining nodes
     */
    public void register(IntFunction<List<String>> podCidrs) {
        // A few nodes register in order, so that a test sees the same history each time.
        int lanes = Math.min(1 + names.size() / 100, PARALLEL_REGISTRATIONS);
        Futures.forEachConcurrently(
                IntStream.range(0, lanes).boxed().toList(),
                lane -> register(lane, lanes, podCidrs));
    }

    private void register(int first, int step, IntFunction<List<String>> podCidrs) {
        KubernetesClientException failure = null;
        for (int i = first;
                i < names.size() && !Thread.currentThread().isInterrupted();
                i += step) {
            try {
                if (node(names.get(i)).register(podCidrs.apply(i))) {
                    wakePods(names.get(i));
                }
            } catch (KubernetesClientException e) {
                failure = e; // a webhook may refuse only this node
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Runs the Pods that are bound to the nodes, from now on. */
    public void runPods() {
        if (nodes.isEmpty() || runsPods.getAndSet(true)) {
            return;
        }
        informers.of(Pod.class).handle(InformerEventHandler.onAny(this::onPodChange));
        for (var resource : REFERENCED) {
            informers
                    .of(WatchedResource.metadata("v1", resource))
                    .handle(InformerEventHandler.onAny(this::retryPendingPods));
        }
    }

    /**
     * Also simulates each Node that has the {@link #LABEL}, once it has a Pod CIDR (ADR 128).
     *
     * @param hasAgent tests by a Node's name whether something else runs its Pods; may send
     *     requests
     */
    public void adoptDescribedNodes(Predicate<String> hasAgent) {
        informers
                .of(Node.class)
                .handle(
                        InformerEventHandler.onAny(node -> {
                            var name = node.getMetadata().getName();
                            var known = nodes.get(name);
                            if (described.containsKey(name)
                                    || (known == null && isDescribed(node))) {
                                syncLater(name, hasAgent, Duration.ZERO);
                            } else if (known != null && !known.hasPodCidrs() && hasPodCidrs(node)) {
                                start(known, node);
                            }
                        }));
    }

    /** The timer's thread may block on requests, and keeps the changes in order. */
    private void syncLater(String name, Predicate<String> hasAgent, Duration delay) {
        context.timers()
                .after(
                        delay,
                        () -> {
                            try {
                                syncDescribed(name, hasAgent);
                            } catch (KubernetesClientException e) {
                                LOG.warn("Failed to simulate node {}: {}", name, e.getMessage());
                                syncLater(name, hasAgent, RETRY_DELAY);
                            }
                        });
    }

    private static boolean isDescribed(Node node) {
        return "true".equals(node.getMetadata().getLabels().get(LABEL)) && hasPodCidrs(node);
    }

    private static boolean hasPodCidrs(Node node) {
        return node.getSpec() != null && !node.getSpec().getPodCIDRs().isEmpty();
    }

    private void syncDescribed(String name, Predicate<String> hasAgent) {
        var object = informers.of(Node.class).store().get(null, name);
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
                && nodes.size() < MAX_NODES
                && !hasAgent.test(name)) {
            var node = newNode(name, Map.of());
            node.adopt(object);
            described.put(name, object.getMetadata().getUid());
            nodes.put(name, node);
            runPods();
            start(node, object);
        }
    }

    private void start(SimulatedNode node, Node object) {
        node.setPodCidrs(object.getSpec().getPodCIDRs());
        wakePods(object.getMetadata().getName());
    }

    private void wakePods(String node) {
        if (runsPods.get()) {
            pods().byIndex(CacheIndex.NODE, node).forEach(this::onPodChange);
        }
    }

    /** Returns whether the Node with that name is one of these. */
    public boolean simulates(String name) {
        return nodes.containsKey(name);
    }

    private @Nullable SimulatedNode nodeOf(Pod pod) {
        var name = pod.getSpec().getNodeName();
        return name == null ? null : nodes.get(name);
    }

    private void onPodChange(Pod pod) {
        var node = nodeOf(pod);
        if (node != null && node.hasPodCidrs()) {
            node.kubelet().wake(PodAccessors.uid(pod));
        }
    }

    /** Retries at once. A kubelet would wait for its backoff, which only slows a test down. */
    private void retryPendingPods(HasMetadata referenced) {
        for (var pod : pods().inNamespace(referenced.getMetadata().getNamespace())) {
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
        return pods().get(namespace, name);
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
     * @throws UserException if there is no such node
     */
    public void lose(String name) {
        node(name).lose();
    }

    /**
     * Reconnects a lost node, which then syncs its Pods.
     *
     * @throws UserException if there is no such node
     */
    public void recover(String name) {
        node(name).recover();
    }

    private SimulatedNode node(String name) {
        var node = nodes.get(name);
        if (node == null) {
            throw new UserException(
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
