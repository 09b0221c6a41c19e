package dev.kaptan.agent.node;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.service.RootCause;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Registers the node and keeps it up to date: renews the Lease every 10 s, and updates the status
 * on change and every 5 min.
 */
public final class NodeStatusReporter implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStatusReporter.class);
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);
    private static final Backoff RUNTIME_POLL =
            Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(1));
    private static final Duration STATUS_REPORT_INTERVAL = Duration.ofMinutes(5);

    /**
     * The retry backoff. It starts low, because the API server and the Pod CIDR become available
     * quickly during cluster startup.
     */
    private static final Backoff RETRY =
            Backoff.exponential(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** The number of failed reports at startup that are not logged, about five seconds' worth. */
    private static final int SILENT_STARTUP_FAILURES = 6;

    private final KubernetesClient client;
    private final Informer<Node> informer;
    private final NodeInfoCollector collector;
    private final NodeSettings settings;
    private final NodeObjectFactory nodeFactory;
    private final NodeLeaseRenewer leaseRenewer;
    private final Consumer<NodeStatus> deviceCapacity;
    private final NodeEventRecorder events;
    private final NodeEventRecorder warnings;
    private final Consumer<List<String>> onPodCidr;
    private final InstantSource clock;
    private final Semaphore woken = new Semaphore(0);
    private final CountDownLatch networkKnown = new CountDownLatch(1);
    private Instant reported = Instant.MIN;
    private boolean announced;
    private int incomplete;
    private int unready;
    private String lastFailure = "";

    /**
     * @param informer the informer for this node's Node object
     * @param deviceCapacity sets the resources of device plugins
     * @param onPodCidr receives the node's Pod CIDRs on every status report
     */
    public NodeStatusReporter(
            KubernetesClient client,
            Informer<Node> informer,
            NodeInfoCollector collector,
            NodeSettings settings,
            Consumer<NodeStatus> deviceCapacity,
            NodeEventRecorder events,
            NodeEventRecorder warnings,
            Consumer<List<String>> onPodCidr,
            InstantSource clock) {
        this.client = client;
        this.informer = informer;
        this.collector = collector;
        this.settings = settings;
        this.nodeFactory =
                new NodeObjectFactory(
                        settings, new ServerRelease(client)::minor, !UserNamespace.isInitial());
        this.leaseRenewer = new NodeLeaseRenewer(client, clock);
        this.deviceCapacity = deviceCapacity;
        this.events = events;
        this.warnings = warnings;
        this.onPodCidr = onPodCidr;
        this.clock = clock;
    }

    @Override
    public void run() {
        try {
            while (true) {
                woken.tryAcquire(report().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }

    /** Triggers an immediate status report. Called when the node's state changes. */
    public void wake() {
        woken.release();
    }

    /**
     * Waits until the runtime has the Node's Pod CIDR or there is none, but not longer than the
     * timeout.
     */
    public void awaitPodCidr(Duration timeout) throws InterruptedException {
        if (networkKnown.getCount() > 0) {
            wake();
            networkKnown.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Reports the status, renews the Lease and returns the delay before the next report. */
    private Duration report() {
        try {
            // Collect the node's state first: this can block, and a Node read earlier would be
            // stale.
            var found = collector.collect();
            var known = currentNode();
            var observed = withNetwork(found, known);
            var node = refresh(known, observed);
            leaseRenewer.sendHeartbeat(node);
            if (!announced) {
                announced = true;
                events.record(node, "Starting", "Starting kubelet.");
            }
            if (podCidr(node) == null) {
                return RETRY.after(incomplete++);
            }
            incomplete = 0;
            lastFailure = "";
            boolean pending = NetworkRulesProblem.PENDING.equals(observed.rulesFailure());
            if (observed.failure() != null || pending) {
                return RUNTIME_POLL.after(unready++);
            }
            unready = 0;
            return HEARTBEAT_INTERVAL;
        } catch (RuntimeException e) {
            // A conflict is ordinary: the controllers write a new Node too, and the retry reads it.
            boolean ordinary =
                    !announced
                            || (e instanceof KubernetesClientException rejected
                                    && rejected.getCode() == HttpURLConnection.HTTP_CONFLICT);
            if (!ordinary || incomplete >= SILENT_STARTUP_FAILURES) {
                warnOnce(RootCause.message(e));
            }
            return RETRY.after(incomplete++);
        }
    }

    /** Logs a repeated failure only once. */
    private void warnOnce(String failure) {
        if (!failure.equals(lastFailure)) {
            LOG.warn("Failed to report the status of node {}: {}", settings.name(), failure);
            lastFailure = failure;
        }
    }

    private static @Nullable String podCidr(@Nullable Node node) {
        var cidr = node == null || node.getSpec() == null ? null : node.getSpec().getPodCIDR();
        return cidr == null || cidr.isEmpty() ? null : cidr;
    }

    /** Passes the Pod CIDR to the runtime before the node becomes Ready and receives Pods. */
    private ObservedNode withNetwork(ObservedNode found, @Nullable Node known) {
        var cidr = podCidr(known);
        if (known == null || cidr == null) {
            networkKnown.countDown();
            return found.withoutNetwork("the node has no pod CIDR yet");
        }
        try {
            var all = known.getSpec().getPodCIDRs();
            onPodCidr.accept(all.isEmpty() ? List.of(cidr) : all);
            networkKnown.countDown();
            return found;
        } catch (ContainerRuntimeException rejected) {
            return found.withoutNetwork(String.valueOf(rejected.getMessage()));
        }
    }

    private Node refresh(@Nullable Node known, ObservedNode observed) {
        if (known == null) {
            LOG.info("registering node {}", settings.name());
            return afterStatusWrite(
                    List.of(),
                    client.resource(nodeFactory.initialNode(observed, clock.instant())).create());
        }
        var node = withMetadata(known, observed);
        var before = conditions(node);
        var status =
                NodeStatusMerger.merge(
                        node.getStatus(), nodeFactory.status(observed, before, clock.instant()));
        deviceCapacity.accept(status);
        boolean due = clock.instant().isAfter(reported.plus(STATUS_REPORT_INTERVAL));
        if (due || changed(node.getStatus(), status)) {
            return afterStatusWrite(
                    before,
                    client.nodes()
                            .resource(new NodeBuilder(node).withStatus(status).build())
                            .updateStatus());
        }
        return node;
    }

    /**
     * Returns the Node from the informer cache. Reads it from the API server instead at startup,
     * after a failed report, or if it is not in the cache.
     */
    private @Nullable Node currentNode() {
        var watched = incomplete == 0 ? informer.store().get(null, settings.name()) : null;
        return watched == null ? client.nodes().withName(settings.name()).get() : watched;
    }

    /** Records the time of a successful status write, and emits events for changed conditions. */
    private Node afterStatusWrite(List<NodeCondition> before, Node written) {
        reported = clock.instant();
        for (var reason : NodeConditionEvents.between(before, conditions(written))) {
            events.record(
                    written,
                    reason,
                    "Node %s status is now: %s".formatted(settings.name(), reason));
        }
        var rulesFailure = NetworkRulesCondition.message(conditions(written));
        if (rulesFailure != null && (!announced || NetworkRulesCondition.message(before) == null)) {
            warnings.record(written, NetworkRulesCondition.TYPE, rulesFailure);
        }
        return written;
    }

    private static List<NodeCondition> conditions(Node node) {
        return node.getStatus() == null ? List.of() : node.getStatus().getConditions();
    }

    private Node withMetadata(Node node, ObservedNode observed) {
        var labels = requireNonNullElse(node.getMetadata().getLabels(), Map.<String, String>of());
        var allLabels = new HashMap<>(labels);
        allLabels.putAll(nodeFactory.labels(observed));
        var annotations =
                requireNonNullElse(node.getMetadata().getAnnotations(), Map.<String, String>of());
        var allNotes = nodeFactory.annotations(annotations);
        if (allLabels.equals(labels) && allNotes.equals(annotations)) {
            return node;
        }
        var changed =
                new NodeBuilder(node)
                        .editMetadata()
                        .withLabels(allLabels)
                        .withAnnotations(allNotes)
                        .endMetadata()
                        .build();
        return client.nodes().resource(changed).update();
    }

    /** Returns whether the status has changed, ignoring heartbeat times. */
    static boolean changed(@Nullable NodeStatus old, NodeStatus fresh) {
        return old == null
                || !old.getCapacity().equals(fresh.getCapacity())
                || !old.getAllocatable().equals(fresh.getAllocatable())
                || !old.getAddresses().equals(fresh.getAddresses())
                || !old.getImages().equals(fresh.getImages())
                || !handlers(old).equals(handlers(fresh))
                || !old.getDeclaredFeatures().equals(fresh.getDeclaredFeatures())
                || !old.getNodeInfo().equals(fresh.getNodeInfo())
                || !old.getDaemonEndpoints().equals(fresh.getDaemonEndpoints())
                || !states(old.getConditions()).equals(states(fresh.getConditions()));
    }

    /**
     * Returns the runtime handlers, restoring the default handler's empty name, which the API
     * server omits.
     */
    private static List<NodeRuntimeHandler> handlers(NodeStatus status) {
        return status.getRuntimeHandlers().stream()
                .map(handler ->
                        new NodeRuntimeHandler(
                                handler.getFeatures(), requireNonNullElse(handler.getName(), "")))
                .toList();
    }

    private static List<String> states(List<NodeCondition> conditions) {
        return conditions.stream()
                .map(c -> c.getType() + c.getStatus() + c.getReason() + c.getMessage())
                .sorted()
                .toList();
    }
}
