package dev.kaptan.standalone.run;

import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.network.route.DropTracer;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.service.Sha256;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.run.status.PodTrafficCondition;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Tests the Pod network between a joined node and the first one, with a Pod on each. The first host
 * connects to the joined node's Pod, whose readiness probe connects to the other.
 *
 * @param joined the name of the joined node
 */
record PodTrafficProbe(KubernetesClient client, Path dataDirectory, String joined) {

    private static final String NAMESPACE = "kube-system";
    private static final int PORT = 80;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /** Routes and firewall rules follow a new Node within moments. */
    private static final Duration PACKET_TIMEOUT = Duration.ofSeconds(12);

    /** How long a join waits for a test to begin. A cluster without a first host has none. */
    private static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

    private PodResource pod(String side) {
        return client.pods().inNamespace(NAMESPACE).withName(name(side));
    }

    private String name(String side) {
        return "pod-traffic-%s-%s".formatted(Sha256.hex(joined).substring(0, 8), side);
    }

    /** Runs on the first host. After a failure the Pods stay, for the trace and the next run. */
    void run(Node node, String first) throws InterruptedException {
        boolean blocked = PodTrafficCondition.BLOCKED.on(node).isPresent();
        if (!blocked && PodTrafficCondition.TESTING.on(node).isEmpty()) {
            PodTrafficCondition.TESTING.set(
                    client, joined, "Pods pod-traffic-* in kube-system test it");
        }
        var near = start("first", first, node, null);
        var far = near == null ? null : start("joined", joined, node, near);
        if (near == null || far == null) {
            removePods();
            return;
        }
        var deadline = Deadline.in(PACKET_TIMEOUT);
        boolean outward;
        boolean inward;
        do {
            outward = connects(far);
            inward =
                    Optional.ofNullable(pod("joined").get())
                            .filter(Readiness::isPodReady)
                            .isPresent();
        } while (!(outward && inward) && deadline.pause(POLL_INTERVAL));
        if (outward && inward) {
            removePods();
            PodTrafficCondition.PASSES.set(client, joined, "packets pass to and from " + first);
        } else if (!blocked) {
            PodTrafficCondition.BLOCKED.set(
                    client,
                    joined,
                    "packets from %s do not reach the Pods on %s%s"
                            .formatted(
                                    outward ? joined : first,
                                    outward ? first : joined,
                                    trace(first, near, far)));
        }
    }

    /** Returns the Pod's address, or null if it does not start. */
    private @Nullable String start(String side, String node, Node owner, @Nullable String peer)
            throws InterruptedException {
        var existing = pod(side).get();
        if (existing != null && peer != null && !peer.equals(peerOf(existing))) {
            pod(side).withGracePeriod(0).delete();
            existing = null;
        }
        if (existing == null) {
            client.resource(describe(side, node, owner, peer)).create();
        }
        var deadline = Deadline.in(START_TIMEOUT);
        do {
            var pod = pod(side).get();
            if (pod != null && "Running".equals(pod.getStatus().getPhase())) {
                return pod.getStatus().getPodIP();
            }
        } while (deadline.pause(POLL_INTERVAL));
        return null;
    }

    private Pod describe(String side, String node, Node owner, @Nullable String peer) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(NAMESPACE)
                .withName(name(side))
                .addNewOwnerReference()
                .withApiVersion("v1")
                .withKind("Node")
                .withName(joined)
                .withUid(owner.getMetadata().getUid())
                .endOwnerReference()
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false)
                .withTerminationGracePeriodSeconds(0L)
                .addNewToleration()
                .withOperator("Exists")
                .endToleration()
                .addNewContainer()
                .withName("hello")
                .withImage(BuiltInImage.HELLO.reference())
                .withReadinessProbe(peer == null ? null : probe(peer))
                .endContainer()
                .endSpec()
                .build();
    }

    private static Probe probe(String peer) {
        return new ProbeBuilder()
                .withPeriodSeconds(1)
                .withNewTcpSocket()
                .withHost(peer)
                .withPort(new IntOrString(PORT))
                .endTcpSocket()
                .build();
    }

    private static String peerOf(Pod pod) {
        return pod.getSpec()
                .getContainers()
                .getFirst()
                .getReadinessProbe()
                .getTcpSocket()
                .getHost();
    }

    private void removePods() {
        List.of("first", "joined").forEach(side -> pod(side).withGracePeriod(0).delete());
    }

    private static boolean connects(String address) {
        try (var channel = SocketChannel.open()) {
            channel.socket()
                    .connect(new InetSocketAddress(InetAddress.ofLiteral(address), PORT), 1000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a clause about this host's rule that drops the packets, which it keeps sending. */
    private String trace(String node, String near, String far) throws InterruptedException {
        var sender =
                Thread.startVirtualThread(() -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        connects(far);
                        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
                    }
                });
        try {
            return new DropTracer(
                            HostNetworkRulesCleaner.localHost(EngineSelector.tools(dataDirectory)))
                    .trace(List.of(near, far))
                    .map(rule -> "; on %s, %s".formatted(node, rule))
                    .orElse("");
        } finally {
            sender.interrupt();
        }
    }

    /**
     * Runs on a host that has just joined. Waits for the result, and adds this host's rule to a
     * failure.
     *
     * @param start when this host has started; an older Node has joined before
     * @return the warning, if any
     */
    Optional<String> awaitResult(Instant start) throws InterruptedException {
        var begin = Deadline.in(BEGIN_TIMEOUT);
        var end = Deadline.in(START_TIMEOUT);
        try {
            while (true) {
                var node = client.nodes().withName(joined).require();
                if (Instant.parse(node.getMetadata().getCreationTimestamp())
                        .isBefore(start.minus(CLOCK_SKEW))) {
                    return Optional.empty();
                }
                var failure = PodTrafficCondition.BLOCKED.on(node);
                if (failure.isPresent()) {
                    return Optional.of(explain(failure.get()));
                }
                if (PodTrafficCondition.PASSES.on(node).isPresent()) {
                    return Optional.empty();
                }
                var testing = PodTrafficCondition.TESTING.on(node);
                if (!(testing.isPresent() ? end : begin).pause(POLL_INTERVAL)) {
                    return testing.map(
                            how -> "the Pod network between the hosts is unproven: " + how);
                }
            }
        } catch (KubernetesClientException e) {
            return Optional.of("the Pod network between the hosts is unproven: " + e.getMessage());
        }
    }

    private String explain(String failure) throws InterruptedException {
        var own = pod("joined").get();
        var rule =
                own == null || own.getStatus().getPodIP() == null
                        ? ""
                        : trace(joined, own.getStatus().getPodIP(), peerOf(own));
        PodTrafficCondition.BLOCKED.set(client, joined, failure + rule);
        return failure + rule;
    }
}
