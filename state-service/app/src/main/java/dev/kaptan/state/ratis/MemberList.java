package dev.kaptan.state.ratis;

import dev.kaptan.state.codec.BytesReader;
import dev.kaptan.state.codec.BytesWriter;
import dev.kaptan.state.log.LogStatus;

import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The members as one of them sees them.
 *
 * @param known those that Raft counts, then those that were added and have not started
 */
record MemberList(List<KnownMember> known) {

    /**
     * A member.
     *
     * @param taking whether Raft counts it; false for one that has not started yet
     * @param started whether its name is known
     */
    record KnownMember(
            RaftPeerId peer,
            String address,
            boolean taking,
            boolean started,
            LogStatus.Member member) {}

    static MemberList of(RaftGroupView raft, MemberRoster roster, ClusterIdentity identity, String scheme) {
        var known = new ArrayList<KnownMember>();
        var maker = new KnownMemberFactory(roster, identity, scheme);
        raft.voters()
                .forEach(each ->
                        known.add(maker.known(each.getId(), each.getAddress(), true, false)));
        raft.learners()
                .forEach(each ->
                        known.add(maker.known(each.getId(), each.getAddress(), true, true)));
        roster.entries()
                .forEach((id, entry) -> {
                    var peer = RaftPeerId.valueOf(id);
                    if (entry.address() != null && !raft.isMember(peer)) {
                        known.add(maker.known(peer, entry.address(), false, entry.learner()));
                    }
                });
        return new MemberList(List.copyOf(known));
    }

    List<LogStatus.Member> members() {
        return known.stream().map(KnownMember::member).toList();
    }

    /** The one that goes by this name in Raft; null where it was removed. */
    LogStatus.@Nullable Member member(RaftPeerId peer) {
        return known.stream()
                .filter(each -> each.peer().equals(peer))
                .findFirst()
                .map(KnownMember::member)
                .orElse(null);
    }

    /**
     * @param current whether this is what a majority knows, not only the teller
     */
    void write(BytesWriter out, boolean current) {
        out.number(known.size());
        for (var each : known) {
            out.text(each.peer.toString());
            out.text(each.address);
            out.flag(each.taking);
            out.flag(each.started);
        }
        out.flag(current);
    }

    /** The members without the facts that only clients need. */
    static ReportedMembers read(BytesReader in) {
        var seen = new ArrayList<ReportedMember>();
        for (long left = in.number(); left > 0; left--) {
            seen.add(new ReportedMember(RaftPeerId.valueOf(in.text()), in.text(), in.flag(), in.flag()));
        }
        // Members of earlier versions did not say.
        return new ReportedMembers(List.copyOf(seen), !in.hasMore() || in.flag());
    }

    /**
     * The members as another member reports them.
     *
     * @param current whether a majority has confirmed them; a member that has just started may miss
     *     recent changes
     */
    record ReportedMembers(List<ReportedMember> members, boolean current) {}

    /** A member as another one tells of it. */
    record ReportedMember(RaftPeerId peer, String address, boolean taking, boolean started) {}

    private record KnownMemberFactory(MemberRoster roster, ClusterIdentity identity, String scheme) {

        /** Members that are not on the roster yet keep the name that Raft knows. */
        KnownMember known(RaftPeerId peer, String address, boolean taking, boolean learner) {
            var entry = roster.of(peer);
            var member =
                    new LogStatus.Member(
                            identity.memberId(peer),
                            entry == null ? peer.toString() : entry.name(),
                            scheme + address,
                            entry == null ? List.of() : entry.clientUrls(),
                            learner);
            boolean started = entry != null && entry.name() != null;
            return new KnownMember(peer, address, taking, started, member);
        }
    }
}
