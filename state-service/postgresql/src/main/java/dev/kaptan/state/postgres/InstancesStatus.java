package dev.kaptan.state.postgres;

import dev.kaptan.state.log.LogStatus;

import java.util.List;

/**
 * What an instance knows of all of them since its last heartbeat.
 *
 * @param leader 0 if none is known
 */
record InstancesStatus(long term, long leader, List<LogStatus.Member> members) {

    InstancesStatus {
        members = List.copyOf(members);
    }

    InstancesStatus withoutLeader() {
        return new InstancesStatus(term, 0, members);
    }
}
