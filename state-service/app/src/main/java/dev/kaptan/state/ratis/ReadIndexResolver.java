package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Determines the index that a linearizable read must see (Raft section 8; Ongaro's thesis, section
 * 6.4). This is the leader's commit index, provided that it was still the leader after the read
 * began. Ratis' own check is not used, because without a leader lease it responds without asking a
 * majority.
 *
 * <p>The leader checks that a majority is still in its term. A later leader needs the votes of a
 * majority in a later term. The two majorities overlap and terms never decrease, so no later leader
 * had acknowledged anything when the read began.
 */
final class ReadIndexResolver {

    /** How long each peer may take to respond. */
    static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final RaftGroupView raft;
    private final PeerClient peers;

    ReadIndexResolver(RaftGroupView raft, PeerClient peers) {
        this.raft = raft;
        this.peers = peers;
    }

    /**
     * Returns the read index. If no quorum confirms this leader, throws {@link
     * ReplicatedLogException} or fails the future with it.
     */
    CompletableFuture<Long> confirm() {
        long term = raft.term();
        if (!raft.isLeaderReady()) {
            throw ReplicatedLogException.noLeader(null);
        }
        long index = raft.commitIndex();
        return confirmQuorum(term)
                .thenApply(_ -> {
                    if (!raft.isLeaderReady() || raft.term() != term) {
                        throw ReplicatedLogException.noLeader(null);
                    }
                    return index;
                });
    }

    private CompletableFuture<Void> confirmQuorum(long term) {
        var agreed = ConcurrentHashMap.<RaftPeerId>newKeySet();
        agreed.add(raft.self());
        if (raft.hasQuorum(agreed::contains)) {
            return CompletableFuture.completedFuture(null);
        }
        var majority = new CompletableFuture<Void>();
        var others = raft.otherVoters();
        if (others.isEmpty()) {
            // A concurrent membership change removed the other voters, so no confirmation is
            // needed.
            return CompletableFuture.failedFuture(ReplicatedLogException.timeout(null));
        }
        var silent = new AtomicInteger(others.size());
        for (var peer : others) {
            checkPeerTerm(peer, term, agreed, majority)
                    .whenComplete((response, failure) -> {
                        if (silent.decrementAndGet() == 0) {
                            majority.completeExceptionally(ReplicatedLogException.timeout(failure));
                        }
                    });
        }
        return majority;
    }

    private CompletableFuture<Void> checkPeerTerm(
            RaftPeer peer, long term, Set<RaftPeerId> agreed, CompletableFuture<Void> majority) {
        return peers.term(peer.getAddress(), TIMEOUT)
                .thenAccept(found -> {
                    if (found == term
                            && agreed.add(peer.getId())
                            && raft.hasQuorum(agreed::contains)) {
                        majority.complete(null);
                    }
                });
    }
}
