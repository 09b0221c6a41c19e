package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Changes a member's peer URL and restarts the member there, in the order of the runbook. */
final class MemberRelocation {

    private final ProcessCluster cluster;
    private final ClusterMember mover;
    private final MembershipStepRunner operator;

    MemberRelocation(ProcessCluster cluster, ClusterMember mover) {
        this.cluster = cluster;
        this.mover = mover;
        this.operator = new MembershipStepRunner(cluster, mover);
    }

    /** Why it could not be done, null if it was. */
    @Nullable String carryOut() throws IOException, InterruptedException {
        var here = mover.peer().url();
        var there = mover.peerElsewhere().url();
        var problem = operator.until("moved", upkeep -> isMoved(upkeep, here, there));
        if (problem == null) {
            mover.move();
            cluster.start(mover);
        }
        return problem;
    }

    private static boolean isMoved(MaintenanceClient upkeep, String here, String there) {
        var left = upkeep.membersAt(here);
        left.forEach(member -> upkeep.move(member, there));
        return left.isEmpty();
    }
}
