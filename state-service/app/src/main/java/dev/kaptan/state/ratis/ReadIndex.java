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
 * 6.4): the leader's committed index, provided that it still led after the read began.
 *
 * <p>Proof: a majority was in the leader's term after the read began. A later leader needs the
 * votes of a majority in a later term. One member belongs to both majorities, and terms never
 * decrease. So no other member had acknowledged anything when the read began. Ratis' own check
 * answers without a majority where it has no lease, so this class replaces it.
 */
final class ReadIndex {

    /** How long each of the others may take to answer. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RaftGroupView raft;
    private final PeerClient peers;

    ReadIndex(RaftGroupView raft, PeerClient peers) {
        this.raft = raft;
        this.peers = peers;
    }

    /**
     * Fails with {@link ReplicatedLogException}, or throws it, where no majority confirms it.
     */
    CompletableFuture<Long> confirmed() {
        long term = raft.term();
        if (!raft.leads()) {
            throw ReplicatedLogException.noLeader(null);
        }
        long index = raft.committed();
        return majorityIn(term)
                .thenApply(_ -> {
                    if (!raft.leads() || raft.term() != term) {
                        throw ReplicatedLogException.noLeader(null);
                    }
                    return index;
                });
    }

    private CompletableFuture<Void> majorityIn(long term) {
        var agreed = ConcurrentHashMap.<RaftPeerId>newKeySet();
        agreed.add(raft.self());
        if (raft.majority(agreed::contains)) {
            return CompletableFuture.completedFuture(null);
        }
        var majority = new CompletableFuture<Void>();
        var others = raft.otherVoters();
        if (others.isEmpty()) {
            // The members have changed between the two looks at them.
            return CompletableFuture.failedFuture(ReplicatedLogException.timeout(null));
        }
        var silent = new AtomicInteger(others.size());
        for (var peer : others) {
            ask(peer, term, agreed, majority)
                    .whenComplete((answer, failure) -> {
                        if (silent.decrementAndGet() == 0) {
                            majority.completeExceptionally(ReplicatedLogException.timeout(failure));
                        }
                    });
        }
        return majority;
    }

    private CompletableFuture<Void> ask(
            RaftPeer peer, long term, Set<RaftPeerId> agreed, CompletableFuture<Void> majority) {
        return peers.term(peer.getAddress(), PATIENCE)
                .thenAccept(found -> {
                    if (found == term
                            && agreed.add(peer.getId())
                            && raft.majority(agreed::contains)) {
                        majority.complete(null);
                    }
                });
    }
}
