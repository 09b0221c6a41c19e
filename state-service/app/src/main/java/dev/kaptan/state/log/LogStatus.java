package dev.kaptan.state.log;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The status of this member's replicated log.
 *
 * @param self this member
 * @param leader the leader's ID, or 0 if none is known
 * @param term the current Raft term
 * @param appliedIndex the index of the last entry that the state machine has applied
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
     * @param id the member ID, which is never 0 and never reused
     * @param name the member's name, or null until it first starts
     * @param peerUrl the URL at which other members reach it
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
