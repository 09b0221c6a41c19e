package dev.kaptan.robustness.nemesis;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.ProcessCluster;

import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Adds, removes or updates one member by calling the other members. Responses may be lost, so each
 * step is repeated until the member list shows its effect.
 */
final class MembershipStepRunner {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long PAUSE_MILLIS = 300;

    private final ClusterMember subject;
    private final List<ClusterMember> others;

    MembershipStepRunner(ProcessCluster cluster, ClusterMember subject) {
        this.subject = subject;
        this.others = cluster.members().stream().filter(member -> member != subject).toList();
    }

    /** One step of a membership change, sent to a member that the change does not affect. */
    interface MembershipStep {
        boolean isDone(MaintenanceClient maintenanceClient);
    }

    /**
     * Tries the step on each of the other members in rotation.
     *
     * @param what the action, for the error message
     * @return the last error, or null on success
     */
    @Nullable String retryUntilDone(String what, MembershipStep step) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        var last = "";
        for (int attempt = 0; System.nanoTime() < deadline; attempt++) {
            var member = others.get(attempt % others.size());
            try (var client = new MemberClient(member.port())) {
                if (step.isDone(new MaintenanceClient(client))) {
                    return null;
                }
            } catch (StatusRuntimeException e) {
                last = member.name() + ": " + e.getStatus();
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return "%s could not be %s within %s, last %s"
                .formatted(subject.name(), what, TIMEOUT, last);
    }
}
