package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/**
 * Transfers leadership away from a leader whose advertised peer URL is stale. The leader was moved
 * to another URL and not restarted there yet: it reaches the others, but they cannot forward
 * requests to it. It stays leader if no other member can lead.
 */
final class StaleUrlLeaderTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(StaleUrlLeaderTransfer.class);

    /** Time enough to connect to oneself. */
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final MembershipCoordinator changes;
    private final String address;

    /**
     * @param address where this member listens
     */
    StaleUrlLeaderTransfer(RaftGroupView raft, PeerClient peers, MembershipCoordinator changes, String address) {
        this.raft = raft;
        this.peers = peers;
        this.changes = changes;
        this.address = address;
    }

    /** Blocks while this member leads and is not found. */
    void handOver() throws InterruptedException {
        for (boolean first = true; raft.leads() && raft.runs(); first = false) {
            var expected = raft.addressOf(raft.self());
            // By another name it may well be found.
            if (expected == null || expected.equals(address) || peers.connected(expected)) {
                return;
            }
            if (!first) {
                tryToHandOver(expected);
            }
            Thread.sleep(BETWEEN_LOOKS);
        }
    }

    private void tryToHandOver(String expected) {
        if (!changes.othersGoOn()) {
            return;
        }
        LOG.warn(
                "this member leads, but the others look for it at {} and not at {}: it hands over;"
                        + " restart it there",
                expected,
                address);
        try {
            changes.handOver(raft.voters());
        } catch (MembershipException | ReplicatedLogException notYet) {
            LOG.debug("leadership was not handed over yet", notYet);
        }
    }
}
