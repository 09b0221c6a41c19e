package dev.kaptan.state.log;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The status of this member's log.
 *
 * @param self this member
 * @param leader the leader's id, 0 if none is known
 * @param term Raft's term (Raft section 5.1)
 * @param appliedIndex the last entry that the state machine has applied
 */
public record LogStatus(
        long clusterId,
        Member self,
        long leader,
        long term,
        long appliedIndex,
        List<Member> members) {

    public LogStatus {
        members = List.copyOf(members);
    }

    public boolean isLeader() {
        return leader == self.id();
    }

    /**
     * A cluster member.
     *
     * @param id never 0 and never reused
     * @param name null until the member first starts
     * @param peerUrl the URL for its peers
     * @param clientUrls the URLs for clients; empty until the member has started
     * @param learner whether it is a non-voting member
     */
    public record Member(
            long id,
            @Nullable String name,
            String peerUrl,
            List<String> clientUrls,
            boolean learner) {

        public Member {
            clientUrls = List.copyOf(clientUrls);
        }
    }
}
