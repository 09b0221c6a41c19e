package dev.kaptan.state.ratis;

import dev.kaptan.state.log.ReplicatedLogException;

import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A read-only view of the Raft group as this member's Ratis server sees it. */
record RaftGroupView(RaftServer.Division division) {

    RaftPeerId self() {
        return division.getId();
    }

    /**
     * Returns whether Ratis is running. It closes itself on fatal errors, sometimes without
     * notifying the state machine.
     */
    boolean isAlive() {
        return division.getInfo().isAlive();
    }

    long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Nullable RaftPeerId leader() {
        return division.getInfo().getLeaderId();
    }

    /** Returns whether this member is the leader and has applied all entries of earlier leaders. */
    boolean isLeaderReady() {
        return division.getInfo().isLeaderReady();
    }

    long lastIndex() {
        return Math.max(0, division.getRaftLog().getNextIndex() - 1);
    }

    long commitIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    Collection<RaftPeer> voters() {
        return division.getRaftConf().getCurrentPeers(RaftPeerRole.FOLLOWER);
    }

    Collection<RaftPeer> learners() {
        return division.getRaftConf().getCurrentPeers(RaftPeerRole.LISTENER);
    }

    boolean isVoter(RaftPeerId peer) {
        return has(voters(), peer);
    }

    boolean isLearner(RaftPeerId peer) {
        return has(learners(), peer);
    }

    boolean isMember(RaftPeerId peer) {
        return isVoter(peer) || isLearner(peer);
    }

    /** Returns the index of the current configuration entry, committed or not. */
    long configurationIndex() {
        return division.getRaftConf().getLogEntryIndex();
    }

    /** Returns whether the membership is committed, with no change in progress. */
    boolean isConfigurationStable() {
        var conf = division.getRaftConf();
        return conf.getPreviousPeers().isEmpty() && conf.getLogEntryIndex() <= commitIndex();
    }

    /** Returns whether this is the only member and so can commit entries on its own. */
    boolean isSingleMember() {
        var conf = division.getRaftConf();
        return conf.getCurrentPeers().size() == 1
                && conf.getPreviousPeers().size() <= 1
                && conf.getCurrentPeers(RaftPeerRole.LISTENER).isEmpty()
                && conf.getCurrentPeers().iterator().next().getId().equals(self());
    }

    /**
     * Returns whether the members that match {@code agreed} form a majority. During a membership
     * change, they must do so in both the old and new configuration (Raft section 6).
     */
    boolean hasQuorum(Predicate<RaftPeerId> agreed) {
        var conf = division.getRaftConf();
        return hasQuorum(conf.getCurrentPeers(), agreed)
                && (conf.getPreviousPeers().isEmpty()
                        || hasQuorum(conf.getPreviousPeers(), agreed));
    }

    /** Returns the other voting members. */
    List<RaftPeer> otherVoters() {
        var conf = division.getRaftConf();
        return conf.getAllPeers(RaftPeerRole.FOLLOWER).stream()
                .filter(peer -> !peer.getId().equals(self()))
                .toList();
    }

    /**
     * Returns all members with their addresses. During a membership change, returns those of the
     * old configuration.
     */
    List<RaftPeer> addressablePeers() {
        var conf = division.getRaftConf();
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role ->
                        conf.getPreviousPeers().isEmpty()
                                ? conf.getCurrentPeers(role).stream()
                                : conf.getPreviousPeers(role).stream())
                .toList();
    }

    @Nullable String addressOf(RaftPeerId peer) {
        var known =
                division.getRaftConf().getPeer(peer, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
        return known == null ? null : known.getAddress();
    }

    /** Returns a no-leader exception if there is no leader, otherwise the given exception. */
    ReplicatedLogException preferNoLeader(ReplicatedLogException e) {
        return leader() == null ? ReplicatedLogException.noLeader(e) : e;
    }

    /** Returns this leader's view of its followers. */
    List<ServerRpcProto> followers() {
        return division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList();
    }

    /** Returns a member's last known commit index, or -1 if unknown. */
    long commitIndexOf(RaftPeerId peer) {
        return division.getCommitInfos().stream()
                .filter(info -> RaftPeerId.valueOf(info.getServer().getId()).equals(peer))
                .mapToLong(info -> info.getCommitIndex())
                .findFirst()
                .orElse(-1);
    }

    static boolean hasQuorum(Collection<RaftPeer> peers, Predicate<RaftPeerId> agreed) {
        long agreeing = peers.stream().map(RaftPeer::getId).filter(agreed).count();
        return agreeing > peers.size() / 2;
    }

    private static boolean has(Collection<RaftPeer> peers, RaftPeerId desired) {
        return peers.stream().anyMatch(peer -> peer.getId().equals(desired));
    }
}
