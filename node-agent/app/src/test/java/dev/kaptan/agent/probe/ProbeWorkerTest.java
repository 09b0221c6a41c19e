package dev.kaptan.agent.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

class ProbeWorkerTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private Instant now = START;
    private final List<Duration> pauses = new ArrayList<>();
    private final List<ProbeResult> verdicts = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private void run(ProbeSchedule times, Boolean... results) {
        Deque<Boolean> left = new ArrayDeque<>(List.of(results));
        new ProbeWorker(
                        times,
                        () -> new ProbeOrHookResult(left.poll(), "said"),
                        () -> true,
                        verdicts::add,
                        failure -> failures.add(failure.message()),
                        START,
                        () -> now,
                        pause -> {
                            pauses.add(pause);
                            now = now.plus(pause);
                            if (left.isEmpty()) {
                                throw new InterruptedException();
                            }
                        },
                        pauses::add)
                .run();
        Thread.interrupted(); // clears the interrupt that stopped the worker
    }

    private static ProbeSchedule times(int successes, int failures) {
        return new ProbeSchedule(
                Duration.ofSeconds(5),
                Duration.ofSeconds(2),
                Duration.ofSeconds(1),
                successes,
                failures);
    }

    @Test
    void waitsTheInitialDelayOnceAndThePeriodEachTime() {
        run(times(1, 3), true, true);
        assertThat(pauses)
                .containsExactly(
                        Duration.ofSeconds(5), Duration.ofSeconds(2), Duration.ofSeconds(2));
        assertThat(verdicts).containsExactly(ProbeResult.SUCCESS);
    }

    @Test
    void changesItsResultWhenTheThresholdIsReached() {
        run(times(2, 3), true, true, false, false, true, false, false, false, true, true);
        assertThat(verdicts)
                .containsExactly(ProbeResult.SUCCESS, ProbeResult.FAILURE, ProbeResult.SUCCESS);
        assertThat(failures).hasSize(5).containsOnly("said");
    }

    @Test
    void neverChangesItsResultBelowTheThreshold() {
        for (long seed = 0; seed < 2_000; seed++) {
            var random = new SplittableRandom(seed);
            int successes = 1 + random.nextInt(3);
            int failures = 1 + random.nextInt(3);
            var resultStreak = ProbeResultStreak.EMPTY;
            int row = 0;
            boolean last = false;
            for (int i = 0; i < 50; i++) {
                boolean result = random.nextBoolean();
                row = i > 0 && result == last ? row + 1 : 1;
                last = result;
                var before = resultStreak.result();
                resultStreak = resultStreak.plus(result, successes, failures);
                boolean enough = row >= (result ? successes : failures);
                var expected =
                        !enough ? before : result ? ProbeResult.SUCCESS : ProbeResult.FAILURE;
                assertThat(resultStreak.result())
                        .as("seed %d, result %d", seed, i)
                        .isEqualTo(expected);
            }
        }
    }
}
