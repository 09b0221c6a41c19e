package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import java.util.List;

/**
 * The term, leader and members as of this instance's last heartbeat.
 *
 * @param leader the leader's ID, or 0 if unknown
 */
record InstancesStatus(long term, long leader, List<LogStatus.Member> members) {

    InstancesStatus {
        members = List.copyOf(members);
    }

    InstancesStatus withoutLeader() {
        return new InstancesStatus(term, 0, members);
    }
}
