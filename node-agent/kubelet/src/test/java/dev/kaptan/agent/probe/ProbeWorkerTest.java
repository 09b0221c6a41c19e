package dev.kaptan.agent.probe;

import static dev.kaptan.agent.handler.ProbeOrHookResult.Outcome.ERROR;
import static dev.kaptan.agent.handler.ProbeOrHookResult.Outcome.FAILURE;
import static dev.kaptan.agent.handler.ProbeOrHookResult.Outcome.SUCCESS;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.handler.ProbeOrHookResult;
import dev.kaptan.agent.handler.ProbeOrHookResult.Outcome;
import dev.kaptan.agent.plan.ProbeResults.ProbeResult;
import dev.kaptan.client.testing.FakeClock;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

class ProbeWorkerTest {
    private static final Duration PERIOD = Duration.ofSeconds(10);

    private final FakeClock clock = new FakeClock();
    private final Instant start = clock.instant();
    private final List<Double> startSeconds = new ArrayList<>();
    private final List<ProbeResult> results = new ArrayList<>();
    private final List<Outcome> problems = new ArrayList<>();

    /** Starts a worker whose probes each take the given time, and have the outcomes in turn. */
    private ProbeWorker start(int successes, int failures, Duration each, Outcome... outcomes) {
        var left = new ArrayDeque<>(List.of(outcomes));
        var worker =
                new ProbeWorker(
                        new ProbeSchedule(
                                Duration.ZERO, PERIOD, Duration.ofMinutes(1), successes, failures),
                        () -> !left.isEmpty(),
                        () -> new ProbeOrHookResult(left.poll(), "said"),
                        problem -> problems.add(problem.outcome()),
                        results::add,
                        probe -> {
                            startSeconds.add(
                                    Duration.between(start, clock.instant()).toMillis() / 1000.0);
                            clock.after(each, probe);
                        },
                        clock,
                        clock);
        worker.tickAfter(Duration.ofSeconds(5));
        return worker;
    }

    @Test
    void countsThePeriodFromTheStartOfAProbe() {
        start(1, 3, Duration.ofSeconds(4), SUCCESS, SUCCESS, SUCCESS);
        clock.advance(Duration.ofMinutes(5));
        assertThat(startSeconds).containsExactly(5.0, 15.0, 25.0);
    }

    @Test
    void startsOneProbeAtOnceAfterOneThatTookSeveralPeriods() {
        start(1, 3, Duration.ofSeconds(25), SUCCESS, SUCCESS, SUCCESS);
        clock.advance(Duration.ofMinutes(5));
        assertThat(startSeconds).containsExactly(5.0, 30.0, 55.0);
    }

    @Test
    void laterProbesMoveToTheNearestHalfSecond() {
        start(1, 3, Duration.ZERO, SUCCESS, SUCCESS, SUCCESS).tickAfter(Duration.ofMillis(1300));
        clock.advance(Duration.ofMinutes(5));

        assertThat(startSeconds).containsExactly(1.3, 11.5, 21.5);
    }

    @Test
    void dropsTheEarlierTicksWhenItGetsNewOnes() {
        start(1, 3, Duration.ZERO, SUCCESS, SUCCESS).tickAfter(Duration.ofSeconds(2));
        clock.advance(Duration.ofMinutes(5));
        assertThat(startSeconds).containsExactly(2.0, 12.0);
    }

    @Test
    void changesItsResultWhenTheThresholdIsReached() {
        start(
                2,
                3,
                Duration.ZERO,
                SUCCESS,
                SUCCESS,
                FAILURE,
                FAILURE,
                SUCCESS,
                FAILURE,
                FAILURE,
                FAILURE,
                SUCCESS,
                SUCCESS);
        clock.advance(Duration.ofMinutes(5));
        assertThat(results)
                .containsExactly(ProbeResult.SUCCESS, ProbeResult.FAILURE, ProbeResult.SUCCESS);
        assertThat(problems).hasSize(5).containsOnly(FAILURE);
    }

    @Test
    void reportsAnErrorButNeitherCountsItNorEndsAStreak() {
        start(1, 2, Duration.ZERO, FAILURE, ERROR, ERROR, FAILURE);
        clock.advance(Duration.ofSeconds(30));
        assertThat(results).isEmpty();
        clock.advance(PERIOD);
        assertThat(results).containsExactly(ProbeResult.FAILURE);
        assertThat(problems).containsExactly(FAILURE, ERROR, ERROR, FAILURE);
    }

    @Test
    void discardsTheProbeThatRunsWhenItIsStopped() {
        var worker = start(1, 1, Duration.ofSeconds(4), FAILURE, FAILURE);
        clock.advance(Duration.ofSeconds(6));
        worker.stop();
        clock.advance(Duration.ofMinutes(5));
        assertThat(startSeconds).hasSize(1);
        assertThat(problems).isEmpty();
        assertThat(results).isEmpty();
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
