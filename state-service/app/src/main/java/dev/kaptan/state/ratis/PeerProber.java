package dev.kaptan.state.ratis;

import dev.kaptan.service.concurrent.Futures;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Probes each peer to measure its round-trip time, as etcd does, and to replace connections that
 * have gone silent. After a partition, those would resume only at their next TCP retransmission, up
 * to two minutes later (RFC 6298).
 */
final class PeerProber {

    private static final Logger LOG = LoggerFactory.getLogger(PeerProber.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A peer is silent after this many timeouts in a row, which take about five seconds. */
    private static final int MAX_TIMEOUTS = 2;

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final PeerAddressUpdater ratisConnections;
    private final ClusterIdentity identity;
    private final PeerTrafficMeter trafficMeter;
    private final Executor executor;
    private final Set<RaftPeerId> probing = ConcurrentHashMap.newKeySet();

    /** The timeouts since each peer's last response. */
    private final Map<RaftPeerId, Integer> timeouts = new ConcurrentHashMap<>();

    PeerProber(
            RaftGroupView raft,
            PeerClient peers,
            PeerAddressUpdater ratisConnections,
            ClusterIdentity identity,
            PeerTrafficMeter trafficMeter,
            Executor executor) {
        this.raft = raft;
        this.peers = peers;
        this.ratisConnections = ratisConnections;
        this.identity = identity;
        this.trafficMeter = trafficMeter;
        this.executor = executor;
    }

    /** Probes the peers periodically until the thread is interrupted. */
    void run() {
        try {
            while (true) {
                probeAll();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void probeAll() {
        var members = raft.addressablePeers();
        timeouts.keySet().retainAll(members.stream().map(RaftPeer::getId).toList());
        for (var peer : members) {
            if (!peer.getId().equals(raft.self()) && probing.add(peer.getId())) {
                probe(peer);
            }
        }
    }

    private void probe(RaftPeer peer) {
        long member = identity.memberId(peer.getId());
        long begin = System.nanoTime();
        var unused =
                peers.term(peer.getAddress(), ReadIndexResolver.TIMEOUT)
                        .whenComplete((term, failure) -> {
                            try {
                                if (failure == null) {
                                    trafficMeter.recordProbeSuccess(
                                            member, System.nanoTime() - begin);
                                    onResponse(peer);
                                } else {
                                    trafficMeter.recordProbeFailure(member);
                                    onFailure(peer, Futures.cause(failure));
                                }
                            } finally {
                                probing.remove(peer.getId());
                            }
                        });
    }

    private void onResponse(RaftPeer peer) {
        var count = timeouts.remove(peer.getId());
        if (count != null && count >= MAX_TIMEOUTS) {
            LOG.info("{} responds again: replacing the connections to it", peer.getId());
            executor.execute(() -> ratisConnections.reconnect(peer.getId()));
        }
    }

    /**
     * Each probe of a silent peer gets a new connection, because connection attempts back off too.
     */
    private void onFailure(RaftPeer peer, Throwable failure) {
        if (Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED
                && timeouts.merge(peer.getId(), 1, Integer::sum) >= MAX_TIMEOUTS) {
            peers.reconnect(peer.getAddress());
        }
    }
}
