package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Replaces a member as an operator would: deletes its data, removes it from the cluster and adds a
 * new member.
 *
 * <p>It first waits until every member that was added earlier has joined, because no store survives
 * the loss of a majority's data.
 */
final class MemberReplacement {

    private final ProcessCluster cluster;
    private final ClusterMember lost;
    private final MembershipStepRunner stepRunner;

    MemberReplacement(ProcessCluster cluster, ClusterMember lost) {
        this.cluster = cluster;
        this.lost = lost;
        this.stepRunner = new MembershipStepRunner(cluster, lost);
    }

    /** Replaces the member. Returns the failure reason, or null on success. */
    @Nullable String execute() throws IOException, InterruptedException {
        var problem = stepRunner.retryUntilDone("spared", MaintenanceClient::allStarted);
        if (problem != null) {
            return problem;
        }
        var url = lost.peer().url();
        lost.deleteData();
        problem =
                stepRunner.retryUntilDone(
                        "removed", maintenanceClient -> isRemoved(maintenanceClient, url));
        if (problem == null) {
            problem =
                    stepRunner.retryUntilDone(
                            "added", maintenanceClient -> isAdded(maintenanceClient, url));
        }
        if (problem == null) {
            cluster.start(lost);
        }
        return problem;
    }

    private static boolean isRemoved(MaintenanceClient maintenanceClient, String url) {
        var left = maintenanceClient.membersAt(url);
        left.forEach(maintenanceClient::remove);
        return left.isEmpty();
    }

    private static boolean isAdded(MaintenanceClient maintenanceClient, String url) {
        if (maintenanceClient.membersAt(url).isEmpty()) {
            maintenanceClient.add(url);
            return false;
        }
        return true;
    }
}
