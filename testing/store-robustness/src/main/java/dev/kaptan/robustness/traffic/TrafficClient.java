package dev.kaptan.robustness.traffic;

import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.history.CallOutcome;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/**
 * One client that sends a request, waits for the response and pauses. If there is no response, it
 * switches to the next member.
 */
public final class TrafficClient implements Runnable {

    /** The call timeout; longer than an election, so that most calls survive one. */
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private static final Duration FAILURE_BACKOFF = Duration.ofMillis(150);

    private final String name;
    private final List<ClusterMember> members;
    private final HistoryRecorder recorder;
    private final RequestGenerator requests;
    private final SplittableRandom random;
    private final Duration pause;
    private final BooleanSupplier stop;
    private int memberIndex;

    public TrafficClient(
            int number,
            String valuePrefix,
            List<ClusterMember> members,
            HistoryRecorder recorder,
            SplittableRandom random,
            Duration pause,
            BooleanSupplier stop) {
        this.name = "client" + number;
        this.members = members;
        this.recorder = recorder;
        this.random = random;
        this.pause = pause;
        this.stop = stop;
        this.memberIndex = number % members.size();
        this.requests =
                new RequestGenerator(random.split(), valuePrefix, recorder.newestRevision());
    }

    @Override
    public void run() {
        while (!stop.getAsBoolean() && !recorder.isFull()) {
            var member = members.get(memberIndex);
            try (var client = new MemberClient(member.port())) {
                callUntilFailure(member, client);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            memberIndex = (memberIndex + 1) % members.size();
        }
    }

    private void callUntilFailure(ClusterMember member, MemberClient client)
            throws InterruptedException {
        while (!stop.getAsBoolean() && !recorder.isFull()) {
            var outcome = recorder.call(name, member.name(), client, requests.next(), TIMEOUT);
            requests.learn(outcome);
            Thread.sleep(random.nextLong(2 * pause.toMillis() + 1));
            if (outcome instanceof CallOutcome.Unknown) {
                // Back off: a stopped member refuses connections immediately, and those failures
                // would fill the history.
                Thread.sleep(FAILURE_BACKOFF);
                return;
            }
        }
    }
}
