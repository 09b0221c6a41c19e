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
 * Reconnects to a member whose host name now resolves to a different IP address, as with a replaced
 * Pod. gRPC alone is too slow: it resolves a name again only after a failed connection attempt,
 * which can take 30 seconds, and at most every 30 seconds.
 */
final class PeerDnsWatcher {

    private static final Logger LOG = LoggerFactory.getLogger(PeerDnsWatcher.class);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final PeerAddressUpdater ratisAddresses;
    private final Executor executor;

    /** The last resolved addresses of each {@code host:port}; empty if it never resolved. */
    private final Map<String, Set<InetAddress>> known = new HashMap<>();

    PeerDnsWatcher(
            RaftGroupView raft,
            PeerClient peers,
            PeerAddressUpdater ratisAddresses,
            Executor executor) {
        this.raft = raft;
        this.peers = peers;
        this.ratisAddresses = ratisAddresses;
        this.executor = executor;
    }

    /** Resolves the peers' host names periodically until the thread is interrupted. */
    void run() {
        try {
            while (true) {
                resolveAll();
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void resolveAll() {
        var others =
                raft.addressablePeers().stream()
                        .filter(p -> !p.getId().equals(raft.self()))
                        .toList();
        known.keySet().retainAll(others.stream().map(RaftPeer::getAddress).toList());
        others.forEach(this::reconnectIfMoved);
    }

    /**
     * Reconnects if the member's host name resolves to new addresses. Ignores failed lookups,
     * because DNS may be down.
     */
    private void reconnectIfMoved(RaftPeer member) {
        var address = member.getAddress();
        var now = lookUp(address);
        if (now.isEmpty()) {
            known.putIfAbsent(address, now);
            return;
        }
        var before = known.put(address, now);
        if (before != null && Collections.disjoint(before, now)) {
            LOG.info("{} now resolves to {}", member.getId(), now);
            peers.reconnect(address);
            executor.execute(() -> ratisAddresses.reconnect(member.getId()));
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
