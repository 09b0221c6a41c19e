package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import java.util.List;

/**
 * The term, leader and members as of this instance's last heartbeat.
 *
 * @param leader the leader's ID, or 0 if unknown
 */
record PostgresClusterStatus(long term, long leader, List<LogStatus.Member> members) {

    PostgresClusterStatus {
        members = List.copyOf(members);
    }

    PostgresClusterStatus withoutLeader() {
        return new PostgresClusterStatus(term, 0, members);
    }
}
