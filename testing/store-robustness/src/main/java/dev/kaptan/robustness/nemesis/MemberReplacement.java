package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Deletes a member with its data, removes it and adds a new one, in the order of the runbook.
 *
 * <p>It first waits until every member that was added earlier has joined. No store survives the
 * loss of a majority's data.
 */
final class MemberReplacement {

    private final ProcessCluster cluster;
    private final ClusterMember lost;
    private final MembershipStepRunner operator;

    MemberReplacement(ProcessCluster cluster, ClusterMember lost) {
        this.cluster = cluster;
        this.lost = lost;
        this.operator = new MembershipStepRunner(cluster, lost);
    }

    /** Why it could not be done, null if it was. */
    @Nullable String carryOut() throws IOException, InterruptedException {
        var problem = operator.until("spared", MaintenanceClient::allStarted);
        if (problem != null) {
            return problem;
        }
        var url = lost.peer().url();
        lost.loseData();
        problem = operator.until("removed", upkeep -> isRemoved(upkeep, url));
        if (problem == null) {
            problem = operator.until("added", upkeep -> isAdded(upkeep, url));
        }
        if (problem == null) {
            cluster.start(lost);
        }
        return problem;
    }

    private static boolean isRemoved(MaintenanceClient upkeep, String url) {
        var left = upkeep.membersAt(url);
        left.forEach(upkeep::remove);
        return left.isEmpty();
    }

    private static boolean isAdded(MaintenanceClient upkeep, String url) {
        if (upkeep.membersAt(url).isEmpty()) {
            upkeep.add(url);
            return false;
        }
        return true;
    }
}
