package dev.kaptan.state.ratis;

import java.time.Duration;

/** Periodically measures the round-trip time to each peer, as etcd does. */
final class PeerProber {

    private static final Duration INTERVAL = Duration.ofSeconds(4);

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final ClusterIdentity identity;
    private final PeerTrafficMeter trafficMeter;

    PeerProber(
            RaftGroupView raft,
            PeerClient peers,
            ClusterIdentity identity,
            PeerTrafficMeter trafficMeter) {
        this.raft = raft;
        this.peers = peers;
        this.identity = identity;
        this.trafficMeter = trafficMeter;
    }

    /** Probes the peers periodically until the thread is interrupted. */
    void run() {
        try {
            while (true) {
                probe();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void probe() {
        for (var peer : raft.addressablePeers()) {
            if (!peer.getId().equals(raft.self())) {
                probe(identity.memberId(peer.getId()), peer.getAddress());
            }
        }
    }

    private void probe(long member, String address) {
        long begin = System.nanoTime();
        peers.term(address, ReadIndexResolver.TIMEOUT)
                .whenComplete((term, failure) -> {
                    if (failure == null) {
                        trafficMeter.recordProbeSuccess(member, System.nanoTime() - begin);
                    } else {
                        trafficMeter.recordProbeFailure(member);
                    }
                });
    }
}
