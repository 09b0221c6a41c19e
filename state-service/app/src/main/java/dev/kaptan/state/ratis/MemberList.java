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
     * @param started whether it has ever started and announced its name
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

    /** Returns the local member's entry, or builds one from the settings if it is not listed. */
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

    /** Encodes the list for a peer. {@code current} says whether a quorum has confirmed it. */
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

    /** Decodes the output of {@link #write}, which has no member names or client URLs. */
    static ReportedMembers read(BytesReader in) {
        var reportedMember = new ArrayList<ReportedMember>();
        for (long left = in.number(); left > 0; left--) {
            reportedMember.add(
                    new ReportedMember(
                            RaftPeerId.valueOf(in.text()), in.text(), in.flag(), in.flag()));
        }
        return new ReportedMembers(List.copyOf(reportedMember), in.flag());
    }

    /**
     * The member list that another member reports.
     *
     * @param current whether a quorum has confirmed the list; if not, it may lack recent changes
     */
    record ReportedMembers(List<ReportedMember> members, boolean current) {}

    /** A member as reported by another member. */
    record ReportedMember(
            RaftPeerId peer, String address, boolean inRaftConfiguration, boolean started) {}

    private record KnownMemberFactory(
            MemberRoster roster, ClusterIdentity identity, String scheme) {

        /**
         * Builds a member's entry. Uses the Raft peer ID as the name if the {@link MemberRoster}
         * does not list the member yet.
         */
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
