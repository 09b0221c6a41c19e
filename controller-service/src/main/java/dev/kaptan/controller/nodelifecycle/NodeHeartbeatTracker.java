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
 * When each Node was last heard of, by a clock that nobody sets. What a Node writes into its lease
 * is compared for change only: clocks differ.
 *
 * <p>It outlives the terms of a leader. Upstream's controller knows nothing when it takes over, so
 * that a Node that died with the leader is missed a whole grace period later than others.
 */
public final class NodeHeartbeatTracker {
    static final String LEASES = "kube-node-lease";

    /** Nodes renew their leases every ten seconds, and a little later when they are busy. */
    private static final Duration LONGEST_BEAT = Duration.ofSeconds(15);

    private record Heartbeat(@Nullable Object token, Instant seenAt) {}

    private final Duration longestPause;
    private final Map<String, Heartbeat> beats = new HashMap<>();
    private @Nullable Instant latest;
    private Instant unbrokenSince = Instant.MIN;

    /**
     * @param grace how long a Node may be silent
     */
    public NodeHeartbeatTracker(Duration grace) {
        var half = grace.dividedBy(2);
        this.longestPause = half.compareTo(LONGEST_BEAT) < 0 ? LONGEST_BEAT : half;
    }

    /** Follows all Nodes, also while another process leads. */
    public void follow(SharedInformers informers, InstantSource steadyClock) {
        informers
                .of(WatchedResource.in(LEASES, Lease.class))
                .handle(
                        new InformerEventHandler<>() {
                            @Override
                            public void added(Lease lease) {
                                saw(lease, steadyClock.instant());
                            }

                            @Override
                            public void updated(Lease before, Lease after) {
                                saw(after, steadyClock.instant());
                            }

                            @Override
                            public void deleted(Lease last) {
                                forget(last.getMetadata().getName());
                            }
                        });
    }

    void saw(Lease lease, Instant now) {
        if (LEASES.equals(lease.getMetadata().getNamespace()) && lease.getSpec() != null) {
            saw(lease.getMetadata().getName(), lease.getSpec().getRenewTime(), now);
        }
    }

    /**
     * Takes a lease, which is a sign of life if it was renewed.
     *
     * @param token changes with every renewal
     */
    synchronized void saw(String node, @Nullable Object token, Instant now) {
        var before = beats.get(node);
        if (before != null && (token == null || token.equals(before.token))) {
            return;
        }
        heard(node, token, now);
    }

    /** Takes a status that the Node has written just now. */
    synchronized void reported(String node, Instant now) {
        var before = beats.get(node);
        heard(node, before == null ? null : before.token, now);
    }

    /**
     * Takes a Node whose status is of unknown age. Candidates follow leases alone, so a Node
     * without one counts from now on. For any other this is no news.
     */
    synchronized void listed(String node, Instant now) {
        var before = beats.get(node);
        if (before == null || before.token == null) {
            beats.put(node, new Heartbeat(null, now));
        }
    }

    private void heard(String node, @Nullable Object token, Instant now) {
        if (latest != null && latest.plus(longestPause).isBefore(now)) {
            unbrokenSince = now;
        }
        latest = now;
        beats.put(node, new Heartbeat(token, now));
    }

    /**
     * When the Node was last heard of; one that never was counts from now on. If nobody was heard
     * of for long, the API was away rather than every Node: all count from its return.
     */
    synchronized Instant lastSeen(String node, Instant now) {
        var seen = beats.computeIfAbsent(node, absent -> new Heartbeat(null, now)).seenAt;
        return seen.isBefore(unbrokenSince) ? unbrokenSince : seen;
    }

    synchronized void forget(String node) {
        beats.remove(node);
    }
}
