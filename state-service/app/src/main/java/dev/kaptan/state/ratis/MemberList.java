package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.LogStatus;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The cluster's members as seen by one member.
 *
 * @param known the members in the Raft configuration, followed by those added but not yet started
 */
record MemberList(List<KnownMember> known) {

    /**
     * A member of the cluster.
     *
     * @param inRaftConfiguration whether it is in the Raft configuration; false until it has
     *     started
     * @param started whether its name is known
     */
    record KnownMember(
            RaftPeerId peer,
            String address,
            boolean inRaftConfiguration,
            boolean started,
            LogStatus.Member member) {}

    static MemberList of(
            RaftGroupView raft, MemberRoster roster, ClusterIdentity identity, String scheme) {
        var known = new ArrayList<KnownMember>();
        var memberFactory = new KnownMemberFactory(roster, identity, scheme);
        raft.voters()
                .forEach(each ->
                        known.add(
                                memberFactory.known(each.getId(), each.getAddress(), true, false)));
        raft.learners()
                .forEach(each ->
                        known.add(
                                memberFactory.known(each.getId(), each.getAddress(), true, true)));
        roster.entries()
                .forEach((id, entry) -> {
                    var peer = RaftPeerId.valueOf(id);
                    if (entry.address() != null && !raft.isMember(peer)) {
                        known.add(
                                memberFactory.known(peer, entry.address(), false, entry.learner()));
                    }
                });
        return new MemberList(List.copyOf(known));
    }

    List<LogStatus.Member> members() {
        return known.stream().map(KnownMember::member).toList();
    }

    /** Returns this member from the list, or builds it from the settings if it is not listed. */
    LogStatus.Member self(RaftPeerId self, ClusterIdentity identity, RatisSettings settings) {
        var listed = member(self);
        return listed != null
                ? listed
                : new LogStatus.Member(
                        identity.memberId(self),
                        settings.self(),
                        settings.peerScheme() + settings.selfPeer().address(),
                        settings.clientUrls(),
                        true);
    }

    /** Returns the member with this Raft peer ID, or null if it was removed. */
    LogStatus.@Nullable Member member(RaftPeerId peer) {
        return known.stream()
                .filter(each -> each.peer().equals(peer))
                .findFirst()
                .map(KnownMember::member)
                .orElse(null);
    }

    /**
     * @param current whether a quorum has confirmed the list
     */
    void write(BytesWriter out, boolean current) {
        out.number(known.size());
        for (var each : known) {
            out.text(each.peer.toString());
            out.text(each.address);
            out.flag(each.inRaftConfiguration);
            out.flag(each.started);
        }
        out.flag(current);
    }

    /** Reads a member list, which omits the fields that only clients need. */
    static ReportedMembers read(BytesReader in) {
        var reportedMember = new ArrayList<ReportedMember>();
        for (long left = in.number(); left > 0; left--) {
            reportedMember.add(
                    new ReportedMember(
                            RaftPeerId.valueOf(in.text()), in.text(), in.flag(), in.flag()));
        }
        // Older Kaptan versions do not send the "current" flag; assume true.
        return new ReportedMembers(List.copyOf(reportedMember), !in.hasMore() || in.flag());
    }

    /**
     * The members as another member reports them.
     *
     * @param current whether a majority has confirmed them; a member that has just started may miss
     *     recent changes
     */
    record ReportedMembers(List<ReportedMember> members, boolean current) {}

    /** A member as reported by another member. */
    record ReportedMember(
            RaftPeerId peer, String address, boolean inRaftConfiguration, boolean started) {}

    private record KnownMemberFactory(
            MemberRoster roster, ClusterIdentity identity, String scheme) {

        /** Members that are not in the roster yet use their Raft peer ID as name. */
        KnownMember known(
                RaftPeerId peer, String address, boolean inRaftConfiguration, boolean learner) {
            var entry = roster.of(peer);
            var member =
                    new LogStatus.Member(
                            identity.memberId(peer),
                            entry == null ? peer.toString() : entry.name(),
                            scheme + address,
                            entry == null ? List.of() : entry.clientUrls(),
                            learner);
            boolean started = entry != null && entry.name() != null;
            return new KnownMember(peer, address, inRaftConfiguration, started, member);
        }
    }
}
