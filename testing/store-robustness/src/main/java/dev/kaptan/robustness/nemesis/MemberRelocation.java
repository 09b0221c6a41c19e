package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/** Changes a member's peer URL and restarts the member at the new URL, as an operator would. */
final class MemberRelocation {

    private final ProcessCluster cluster;
    private final ClusterMember member;
    private final MembershipStepRunner stepRunner;

    MemberRelocation(ProcessCluster cluster, ClusterMember member) {
        this.cluster = cluster;
        this.member = member;
        this.stepRunner = new MembershipStepRunner(cluster, member);
    }

    /** Relocates the member. Returns the failure reason, or null on success. */
    @Nullable String execute() throws IOException, InterruptedException {
        var oldUrl = member.peer().url();
        var newUrl = member.alternatePeer().url();
        var problem =
                stepRunner.retryUntilDone(
                        "moved", maintenanceClient -> isMoved(maintenanceClient, oldUrl, newUrl));
        if (problem == null) {
            member.move();
            cluster.start(member);
        }
        return problem;
    }

    private static boolean isMoved(
            MaintenanceClient maintenanceClient, String oldUrl, String newUrl) {
        var left = maintenanceClient.membersAt(oldUrl);
        left.forEach(member -> maintenanceClient.updatePeerUrl(member, newUrl));
        return left.isEmpty();
    }
}
