package dev.kaptan.controller.nodelifecycle;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks each Node's last heartbeat on a monotonic clock. Any change to a Lease's renewTime counts
 * as a heartbeat; its value is not used, because clocks differ.
 *
 * <p>The tracker is kept across leadership terms. A new leader therefore detects a Node that failed
 * together with the old leader one grace period sooner than upstream does.
 */
public final class NodeHeartbeatTracker {
    static final String LEASES = "kube-node-lease";

    /** The longest expected time between Lease renewals, which are due every ten seconds. */
    private static final Duration MAX_HEARTBEAT_INTERVAL = Duration.ofSeconds(15);

    private record Heartbeat(@Nullable Object token, Instant seenAt) {}

    private final Duration maxGap;
    private final Map<String, Heartbeat> beats = new HashMap<>();
    private @Nullable Instant latest;
    private Instant lastOutageEnd = Instant.MIN;

    /**
     * Creates a tracker.
     *
     * @param grace how long a Node may go without a heartbeat
     */
    public NodeHeartbeatTracker(Duration grace) {
        var half = grace.dividedBy(2);
        this.maxGap = half.compareTo(MAX_HEARTBEAT_INTERVAL) < 0 ? MAX_HEARTBEAT_INTERVAL : half;
    }

    /** Watches the Leases of all Nodes, even while another process is the leader. */
    public void watchLeases(SharedInformers informers, InstantSource steadyClock) {
        informers
                .of(WatchedResource.in(LEASES, Lease.class))
                .handle(
                        new InformerEventHandler<>() {
                            @Override
                            public void added(Lease lease) {
                                observeLease(lease, steadyClock.instant());
                            }

                            @Override
                            public void updated(Lease before, Lease after) {
                                observeLease(after, steadyClock.instant());
                            }

                            @Override
                            public void deleted(Lease last) {
                                remove(last.getMetadata().getName());
                            }
                        });
    }

    void observeLease(Lease lease, Instant now) {
        if (LEASES.equals(lease.getMetadata().getNamespace()) && lease.getSpec() != null) {
            observeLease(lease.getMetadata().getName(), lease.getSpec().getRenewTime(), now);
        }
    }

    /**
     * Records a Lease, which counts as a heartbeat if it was renewed.
     *
     * @param token a value that changes with every renewal
     */
    synchronized void observeLease(String node, @Nullable Object token, Instant now) {
        var before = beats.get(node);
        if (before != null && (token == null || token.equals(before.token))) {
            return;
        }
        recordHeartbeat(node, token, now);
    }

    /** Records a status update that the Node has just written. */
    synchronized void observeStatusUpdate(String node, Instant now) {
        var before = beats.get(node);
        recordHeartbeat(node, before == null ? null : before.token, now);
    }

    /**
     * Starts the grace period now for a Node without a Lease, because the age of its status is
     * unknown.
     */
    synchronized void observeNode(String node, Instant now) {
        var before = beats.get(node);
        if (before == null || before.token == null) {
            beats.put(node, new Heartbeat(null, now));
        }
    }

    private void recordHeartbeat(String node, @Nullable Object token, Instant now) {
        if (latest != null && latest.plus(maxGap).isBefore(now)) {
            lastOutageEnd = now;
        }
        latest = now;
        beats.put(node, new Heartbeat(token, now));
    }

    /**
     * Returns the time of the Node's last heartbeat, or now if there was none. If no Node sent a
     * heartbeat for a long time, an API outage is assumed, and the result is no earlier than the
     * end of that outage.
     */
    synchronized Instant lastSeen(String node, Instant now) {
        var seen = beats.computeIfAbsent(node, absent -> new Heartbeat(null, now)).seenAt;
        return seen.isBefore(lastOutageEnd) ? lastOutageEnd : seen;
    }

    synchronized void remove(String node) {
        beats.remove(node);
    }
}
