package dev.kaptan.proof.nemesis;

import dev.kaptan.proof.client.StoreClient;
import dev.kaptan.proof.client.Upkeep;
import dev.kaptan.proof.cluster.Cluster;
import dev.kaptan.proof.cluster.Member;

import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Changes the membership of one member through the others. It repeats each step until the member
 * list shows it, since answers may be lost.
 */
final class Operator {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long PAUSE_MILLIS = 300;

    private final Member subject;
    private final List<Member> others;

    Operator(Cluster cluster, Member subject) {
        this.subject = subject;
        this.others = cluster.members().stream().filter(member -> member != subject).toList();
    }

    /** A step that one of the other members carries out. */
    interface Step {
        boolean isDone(Upkeep upkeep);
    }

    /**
     * Tries the step at the other members in turn.
     *
     * @param what is done to the subject
     * @return the last error, or null on success
     */
    @Nullable String until(String what, Step step) throws InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        var last = "";
        for (int attempt = 0; System.nanoTime() < deadline; attempt++) {
            var member = others.get(attempt % others.size());
            try (var client = new StoreClient(member.port())) {
                if (step.isDone(new Upkeep(client))) {
                    return null;
                }
            } catch (StatusRuntimeException e) {
                last = member.name() + ": " + e.getStatus();
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
        return "%s could not be %s within %s, last %s"
                .formatted(subject.name(), what, PATIENCE, last);
    }
}
