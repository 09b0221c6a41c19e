package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.ReplicatedLogException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;

/**
 * Transfers leadership away from a leader whose peer URL was changed but which has not been
 * restarted at the new URL. Such a leader reaches its peers, but they cannot forward requests to
 * it. It stays leader if no other member can take over.
 */
final class StaleUrlLeaderTransfer {

    private static final Logger LOG = LoggerFactory.getLogger(StaleUrlLeaderTransfer.class);

    /** The interval between attempts to reach this member at its advertised address. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final RaftGroupView raft;
    private final PeerClient peers;
    private final MembershipCoordinator coordinator;
    private final String address;

    /** Creates the task. {@code address} is the peer address on which this member listens. */
    StaleUrlLeaderTransfer(
            RaftGroupView raft,
            PeerClient peers,
            MembershipCoordinator coordinator,
            String address) {
        this.raft = raft;
        this.peers = peers;
        this.coordinator = coordinator;
        this.address = address;
    }

    /**
     * Tries to transfer leadership for as long as this member is the leader and unreachable at its
     * advertised address.
     */
    void run() throws InterruptedException {
        for (boolean first = true; raft.isLeaderReady() && raft.isAlive(); first = false) {
            var expected = raft.addressOf(raft.self());
            // Stop if this member is reachable at its advertised address, which may be an alias.
            if (expected == null || expected.equals(address) || peers.isConnected(expected)) {
                return;
            }
            if (!first) {
                tryTransfer(expected);
            }
            Thread.sleep(CHECK_INTERVAL);
        }
    }

    private void tryTransfer(String expected) {
        if (!coordinator.hasQuorumWithoutSelf()) {
            return;
        }
        LOG.warn(
                "this member is the leader, but its peers expect it at {} rather than {};"
                        + " transferring leadership, restart it at the expected address",
                expected,
                address);
        try {
            coordinator.transferToBestCandidate(raft.voters());
        } catch (MembershipException | ReplicatedLogException notYet) {
            LOG.debug("leadership was not transferred yet", notYet);
        }
    }
}
