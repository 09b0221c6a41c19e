package dev.kaptan.agent.node;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.workqueue.Backoff;
import dev.kaptan.runtime.ContainerRuntimeException;
import static java.util.Objects.requireNonNullElse;


import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Registers the node and keeps its object true: the Lease every 10 s, the status when it changes
 * and every 5 min.
 */
public final class NodeStatusReporter implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeStatusReporter.class);
    private static final Duration BEAT = Duration.ofSeconds(10);
    private static final Duration LOOK_FOR_ENGINE = Duration.ofSeconds(1);
    private static final Duration FULL_REPORT = Duration.ofMinutes(5);

    /** Short at first: at the start of a cluster the API and the node's range come any moment. */
    private static final Backoff RETRY =
            Backoff.exponential(Duration.ofMillis(100), Duration.ofSeconds(2));

    /** Failures of a starting agent that are no news: together they take about five seconds. */
    private static final int PATIENCE = 6;

    private final KubernetesClient client;
    private final Informer<Node> mirror;
    private final NodeInfoCollector finder;
    private final NodeSettings settings;
    private final NodeObjectFactory object;
    private final NodeLeaseRenewer heartbeat;
    private final NodeEventRecorder events;
    private final NodeEventRecorder warnings;
    private final Consumer<String> onPodCidr;
    private final InstantSource clock;
    private final Semaphore woken = new Semaphore(0);
    private Instant reported = Instant.MIN;
    private boolean announced;
    private int incomplete;
    private String lastFailure = "";

    /**
     * @param mirror of this node's object
     * @param onPodCidr told of the range of the node's Pods each time it is seen
     */
    public NodeStatusReporter(
            KubernetesClient client,
            Informer<Node> mirror,
            NodeInfoCollector finder,
            NodeSettings settings,
            NodeEventRecorder events,
            NodeEventRecorder warnings,
            Consumer<String> onPodCidr,
            InstantSource clock) {
        this.client = client;
        this.mirror = mirror;
        this.finder = finder;
        this.settings = settings;
        this.object = new NodeObjectFactory(settings);
        this.heartbeat = new NodeLeaseRenewer(client, clock);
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

    /** Has the node reported now, as it has changed. */
    public void wake() {
        woken.release();
    }

    /** Returns how long to wait before the next report. */
    private Duration report() {
        try {
            var found = finder.find(); // first: it may wait, and the Node would be stale by then
            var known = known();
            var facts = withNetwork(found, known);
            var node = refresh(known, facts);
            heartbeat.beat(node);
            if (!announced) {
                announced = true;
                events.record(node, "Starting", "Starting kubelet.");
            }
            if (podCidr(node) == null) {
                return RETRY.after(incomplete++);
            }
            incomplete = 0;
            lastFailure = "";
            boolean pending = NetworkRulesCondition.PENDING.equals(facts.rulesFailure());
            return facts.failure() == null && !pending ? BEAT : LOOK_FOR_ENGINE;
        } catch (RuntimeException e) {
            if (announced || incomplete >= PATIENCE) {
                tell(rootCause(e));
            }
            return RETRY.after(incomplete++);
        }
    }

    /** The same failure is news once, not at every attempt. */
    private void tell(String failure) {
        if (!failure.equals(lastFailure)) {
            LOG.warn("node {} could not be reported: {}", settings.name(), failure);
            lastFailure = failure;
        }
    }

    private static String rootCause(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    private static @Nullable String podCidr(@Nullable Node node) {
        var cidr = node == null || node.getSpec() == null ? null : node.getSpec().getPodCIDR();
        return cidr == null || cidr.isEmpty() ? null : cidr;
    }

    /** Ready nodes get Pods, so the engine knows the range of their addresses before. */
    private ObservedNode withNetwork(ObservedNode found, @Nullable Node known) {
        var cidr = podCidr(known);
        if (cidr == null) {
            return found.withoutNetwork("the node has no range of pod addresses yet");
        }
        try {
            onPodCidr.accept(cidr);
            return found;
        } catch (ContainerRuntimeException refused) {
            return found.withoutNetwork(String.valueOf(refused.getMessage()));
        }
    }

    private Node refresh(@Nullable Node known, ObservedNode facts) {
        if (known == null) {
            LOG.info("registering node {}", settings.name());
            return written(
                    List.of(), client.resource(object.registered(facts, clock.instant())).create());
        }
        var node = withMetadata(known, facts);
        var before = conditions(node);
        var status =
                NodeStatusMerger.kept(node.getStatus(), object.status(facts, before, clock.instant()));
        boolean due = clock.instant().isAfter(reported.plus(FULL_REPORT));
        if (due || changed(node.getStatus(), status)) {
            return written(
                    before,
                    client.nodes()
                            .resource(new NodeBuilder(node).withStatus(status).build())
                            .updateStatus());
        }
        return node;
    }

    /**
     * The node as it was watched, while all goes well; as the API has it at the start, after a
     * failure (a conflict tells that the watch is behind) and where the watch saw it deleted.
     */
    private @Nullable Node known() {
        var watched = incomplete == 0 ? mirror.store().get(null, settings.name()) : null;
        return watched == null ? client.nodes().withName(settings.name()).get() : watched;
    }

    /** Only what the API has taken is reported: the next attempt follows at once otherwise. */
    private Node written(List<NodeCondition> before, Node written) {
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

    private Node withMetadata(Node node, ObservedNode facts) {
        var labels = requireNonNullElse(node.getMetadata().getLabels(), Map.<String, String>of());
        var allLabels = new HashMap<>(labels);
        allLabels.putAll(object.labels(facts));
        var notes =
                requireNonNullElse(node.getMetadata().getAnnotations(), Map.<String, String>of());
        var allNotes = object.annotations(notes);
        if (allLabels.equals(labels) && allNotes.equals(notes)) {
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

    /** Heartbeat times alone are no change. */
    static boolean changed(@Nullable NodeStatus old, NodeStatus fresh) {
        return old == null
                || !old.getCapacity().equals(fresh.getCapacity())
                || !old.getAllocatable().equals(fresh.getAllocatable())
                || !old.getAddresses().equals(fresh.getAddresses())
                || !old.getImages().equals(fresh.getImages())
                || !handlers(old).equals(handlers(fresh))
                || !old.getNodeInfo().equals(fresh.getNodeInfo())
                || !old.getDaemonEndpoints().equals(fresh.getDaemonEndpoints())
                || !states(old.getConditions()).equals(states(fresh.getConditions()));
    }

    /** The API server leaves out the empty name of the default one. */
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
