package dev.kaptan.state.ratis;

import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Connects anew to a member whose host name has come to mean another IP address, as that of a
 * replaced Pod does. gRPC looks a name up only after an attempt has failed, and at most every 30
 * seconds. An attempt at an address where nobody answers takes another 30 seconds to fail.
 */
final class PeerDnsWatcher {

    private static final Logger LOG = LoggerFactory.getLogger(PeerDnsWatcher.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final PeerAddressUpdater ofRatis;
    private final Executor executor;

    /** What each {@code host:port} was last seen to mean; empty where it never had an address. */
    private final Map<String, Set<InetAddress>> known = new HashMap<>();

    /**
     * @param executor for what has to wait
     */
    PeerDnsWatcher(RaftGroupView raft, PeerClient peers, PeerAddressUpdater ofRatis, Executor executor) {
        this.raft = raft;
        this.peers = peers;
        this.ofRatis = ofRatis;
        this.executor = executor;
    }

    /** Returns when it is interrupted. */
    void run() {
        try {
            while (true) {
                look();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void look() {
        var others = raft.reached().stream().filter(p -> !p.getId().equals(raft.self())).toList();
        known.keySet().retainAll(others.stream().map(RaftPeer::getAddress).toList());
        others.forEach(this::follow);
    }

    /** A name without an address changes nothing: the name server may be what is missing. */
    private void follow(RaftPeer member) {
        var address = member.getAddress();
        var now = lookUp(address);
        if (now.isEmpty()) {
            known.putIfAbsent(address, now);
            return;
        }
        var before = known.put(address, now);
        if (before != null && Collections.disjoint(before, now)) {
            LOG.info("{} is reached at {} now", member.getId(), now);
            peers.reconnect(address);
            executor.execute(() -> ofRatis.reconnect(member.getId()));
        }
    }

    private static Set<InetAddress> lookUp(String address) {
        try {
            var host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
            return Set.copyOf(List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException none) {
            return Set.of();
        }
    }
}
