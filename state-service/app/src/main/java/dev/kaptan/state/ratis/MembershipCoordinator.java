package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;
import dev.kaptan.state.log.MembershipException.Reason;
import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Executes membership changes on the leader, one at a time.
 *
 * <p>An added member is listed only in the {@link MemberRoster} until it starts. It counts toward
 * the quorum only once it has caught up, so adding a member never costs the cluster its quorum.
 */
final class MembershipCoordinator {

    /** The maximum number of learners, as in etcd. */
    private static final int MAX_LEARNERS = 1;

    /** The maximum number of entries by which a learner may lag and still be promoted. */
    private static final long MAX_PROMOTABLE_LAG = 1_000;

    private static final Duration LIVENESS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final RaftGroupView raft;
    private final LocalRatisClient client;
    private final Supplier<MemberList> members;
    private final Consumer<byte[]> append;
    private final RandomGenerator random;
    private final Semaphore change = new Semaphore(1);

    /**
     * Creates a coordinator. {@code append} appends a log entry that updates the {@link
     * MemberRoster}.
     */
    MembershipCoordinator(
            RaftGroupView raft,
            LocalRatisClient client,
            Supplier<MemberList> members,
            Consumer<byte[]> append,
            RandomGenerator random) {
        this.raft = raft;
        this.client = client;
        this.members = members;
        this.append = append;
        this.random = random;
    }

    long add(String peerUrl, boolean learner) {
        return exclusively(() -> {
            var address = PeerUrlParser.address(peerUrl);
            requireUnused(address, peerUrl);
            long learners =
                    members.get().known().stream().filter(each -> each.member().learner()).count();
            if (learner && learners >= MAX_LEARNERS) {
                throw rejection(Reason.TOO_MANY_LEARNERS, "the cluster already has a learner");
            }
            long id = 0;
            while (id == 0) {
                id = random.nextLong();
            }
            append.accept(
                    RosterStateMachine.put(
                            ClusterIdentity.addedPeerId(id),
                            new MemberRoster.RosterEntry(null, address, learner, List.of())));
            return id;
        });
    }

    /** Adds a previously announced member to the Raft configuration once it has started. */
    void admit(RaftPeerId peer) {
        exclusively(() -> {
            if (raft.isMember(peer)) {
                return null;
            }
            var known = findMember(each -> each.peer().equals(peer));
            var newcomer = ClusterIdentity.peer(peer, known.address());
            if (known.member().learner()) {
                reconfigure(raft.voters(), plus(raft.learners(), newcomer));
            } else {
                reconfigure(plus(raft.voters(), newcomer), raft.learners());
            }
            return null;
        });
    }

    void promote(long id) {
        exclusively(() -> {
            var known = findMember(id);
            if (!known.member().learner()) {
                throw rejection(Reason.NOT_A_LEARNER, "the member is already a voting member");
            }
            boolean inSync =
                    raft.isLearner(known.peer())
                            && raft.commitIndex() - raft.commitIndexOf(known.peer())
                                    <= MAX_PROMOTABLE_LAG;
            if (!inSync) {
                throw rejection(
                        Reason.LEARNER_NOT_READY, "the learner is not in sync with the leader");
            }
            var promoted = ClusterIdentity.peer(known.peer(), known.address());
            reconfigure(plus(raft.voters(), promoted), without(raft.learners(), known.peer()));
            return null;
        });
    }

    void remove(long id) {
        exclusively(() -> {
            var known = findMember(id);
            var peer = known.peer();
            if (known.inRaftConfiguration()) {
                var left = without(raft.voters(), peer);
                if (!RaftGroupView.hasQuorum(left, this::isAlive)) {
                    throw rejection(
                            Reason.NOT_ENOUGH_STARTED,
                            "removing the member would leave the running members without a quorum");
                }
                if (peer.equals(raft.self())) {
                    transferToBestCandidate(left);
                    throw ReplicatedLogException.noLeader(null);
                }
                reconfigure(left, without(raft.learners(), peer));
            }
            append.accept(RosterStateMachine.remove(peer));
            return null;
        });
    }

    void updatePeerUrl(long id, String peerUrl) {
        exclusively(() -> {
            var address = PeerUrlParser.address(peerUrl);
            var known = findMember(id);
            if (known.address().equals(address)) {
                return null;
            }
            requireUnused(address, peerUrl);
            if (!known.inRaftConfiguration()) {
                var entry =
                        new MemberRoster.RosterEntry(
                                null, address, known.member().learner(), List.of());
                append.accept(RosterStateMachine.put(known.peer(), entry));
                return null;
            }
            var others = without(raft.voters(), known.peer());
            if (known.peer().equals(raft.self()) && !others.isEmpty()) {
                // The leader's own URL is changing. Transfer leadership first, because this member
                // is unreachable at the new URL until it restarts.
                transferToBestCandidate(others);
                throw ReplicatedLogException.noLeader(null);
            }
            move(known.peer(), address);
            return null;
        });
    }

    /** Transfers leadership to a voting member. */
    void transfer(RaftPeerId to, Duration timeout) {
        try {
            var reply =
                    client.transferLeadership(to, timeout)
                            .get(timeout.toMillis() + 500, TimeUnit.MILLISECONDS);
            if (!reply.isSuccess()) {
                throw rejection(Reason.TRANSFER_TIMED_OUT, String.valueOf(reply.getException()));
            }
        } catch (IOException | ExecutionException | TimeoutException e) {
            throw rejection(Reason.TRANSFER_TIMED_OUT, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.timeout(e);
        }
    }

    /** Transfers leadership to the running candidate with the highest commit index, if any. */
    void transferToBestCandidate(Collection<RaftPeer> candidates) {
        candidates.stream()
                .map(RaftPeer::getId)
                .filter(peer -> !peer.equals(raft.self()) && isAlive(peer))
                .max((one, other) ->
                        Long.compare(raft.commitIndexOf(one), raft.commitIndexOf(other)))
                .ifPresent(peer -> transfer(peer, LIVENESS_TIMEOUT));
    }

    /** Returns whether the other running members form a quorum without this one. */
    boolean hasQuorumWithoutSelf() {
        return raft.hasQuorum(peer -> !peer.equals(raft.self()) && isAlive(peer));
    }

    /**
     * Changes a member's address. Ratis ignores a change that affects only addresses, so this also
     * toggles every member's election priority. Priorities stay equal, so that any member can be
     * elected.
     */
    private void move(RaftPeerId peer, String address) {
        int other = priority() == 0 ? 1 : 0;
        reconfigure(
                moved(raft.voters(), peer, address), moved(raft.learners(), peer, address), other);
    }

    /** Returns the Ratis election priority, which is the same for all members. */
    private int priority() {
        return raft.voters().iterator().next().getPriority();
    }

    private void reconfigure(Collection<RaftPeer> voters, Collection<RaftPeer> learners) {
        reconfigure(voters, learners, priority());
    }

    private void reconfigure(
            Collection<RaftPeer> voters, Collection<RaftPeer> learners, int priority) {
        RaftClientReply reply;
        try {
            reply =
                    client.reconfigure(
                                    raft.voters(),
                                    raft.learners(),
                                    withPriority(voters, priority),
                                    withPriority(learners, priority))
                            .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IOException | ExecutionException e) {
            throw rejection(Reason.BUSY, String.valueOf(e.getMessage()));
        } catch (TimeoutException e) {
            throw ReplicatedLogException.timeout(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ReplicatedLogException.timeout(e);
        }
        if (reply.getNotLeaderException() != null) {
            throw ReplicatedLogException.noLeader(reply.getNotLeaderException());
        }
        if (!reply.isSuccess()) {
            throw rejection(Reason.BUSY, String.valueOf(reply.getException()));
        }
    }

    private boolean isAlive(RaftPeerId peer) {
        return peer.equals(raft.self())
                || raft.followers().stream()
                        .anyMatch(each ->
                                RaftPeerId.valueOf(each.getId().getId()).equals(peer)
                                        && each.getLastRpcElapsedTimeMs()
                                                < LIVENESS_TIMEOUT.toMillis());
    }

    private void requireUnused(String address, String peerUrl) {
        if (members.get().known().stream().anyMatch(each -> each.address().equals(address))) {
            throw rejection(Reason.PEER_URL_EXISTS, "a member with " + peerUrl + " exists");
        }
    }

    private MemberList.KnownMember findMember(long id) {
        return findMember(each -> each.member().id() == id);
    }

    private MemberList.KnownMember findMember(Predicate<MemberList.KnownMember> desired) {
        return members.get().known().stream()
                .filter(desired)
                .findFirst()
                .orElseThrow(() -> rejection(Reason.NOT_FOUND, "there is no such member"));
    }

    private <T> T exclusively(Supplier<T> work) {
        if (!raft.isLeaderReady()) {
            throw ReplicatedLogException.noLeader(null);
        }
        if (!change.tryAcquire()) {
            throw rejection(Reason.BUSY, "another membership change is in progress");
        }
        try {
            return work.get();
        } finally {
            change.release();
        }
    }

    private static List<RaftPeer> plus(Collection<RaftPeer> peers, RaftPeer more) {
        var all = new ArrayList<>(peers);
        all.add(more);
        return all;
    }

    private static List<RaftPeer> without(Collection<RaftPeer> peers, RaftPeerId less) {
        return peers.stream().filter(peer -> !peer.getId().equals(less)).toList();
    }

    private static List<RaftPeer> moved(
            Collection<RaftPeer> peers, RaftPeerId mover, String address) {
        return peers.stream()
                .map(peer ->
                        peer.getId().equals(mover) ? ClusterIdentity.peer(mover, address) : peer)
                .toList();
    }

    private static List<RaftPeer> withPriority(Collection<RaftPeer> peers, int priority) {
        return peers.stream()
                .map(peer -> RaftPeer.newBuilder(peer).setPriority(priority).build())
                .toList();
    }

    private static MembershipException rejection(Reason reason, String message) {
        return new MembershipException(reason, message);
    }
}
