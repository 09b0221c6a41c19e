package dev.kaptan.observation.settling;

import static dev.kaptan.observation.settling.Sample.Signal.CLIENT_COMPUTES;
import static dev.kaptan.observation.settling.Sample.Signal.CLIENT_REQUESTS;
import static dev.kaptan.observation.settling.Sample.Signal.GOAL_MET;
import static dev.kaptan.observation.settling.Sample.Signal.GOAL_UNMET;
import static dev.kaptan.observation.settling.Sample.Signal.STATE_CHANGED;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.intercept.Author;
import dev.kaptan.observation.settling.Sample.Signal;
import dev.kaptan.observation.timeline.TimelineEntry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** Plays clients against a quiet period of 0.2 s, a stable period of 1 s and a timeout of 10 s. */
class SettlingTest {
    private static final Settling.Limits LIMITS =
            new Settling.Limits(
                    Duration.ofMillis(200), Duration.ofSeconds(1), Duration.ofSeconds(10));

    /**
     * Returns how and when the wait ends, given the signals and the written field at each 100 ms.
     */
    private static String end(IntFunction<Set<Signal>> signals, IntFunction<String> field) {
        var settling = Settling.since(Instant.EPOCH, LIMITS);
        int millis = 0;
        while (settling.status() == Settling.Status.WAITING) {
            millis += 100;
            var time = Instant.EPOCH.plusMillis(millis);
            var name = field.apply(millis);
            var entries =
                    name == null
                            ? List.<TimelineEntry>of()
                            : List.<TimelineEntry>of(
                                    new TimelineEntry.Write(
                                            time,
                                            new Author("operator", false, "update"),
                                            millis,
                                            "a",
                                            Json.bytes(Json.object()),
                                            Json.bytes(Json.object().put(name, millis))));
            settling = settling.after(new Sample(time, entries, signals.apply(millis)));
        }
        return settling.status() + " at " + millis;
    }

    private static String end(IntFunction<Set<Signal>> signals) {
        return end(signals, millis -> null);
    }

    @ParameterizedTest
    @EnumSource(names = {"GOAL_UNMET", "COMPONENTS_BUSY", "CLIENT_COMPUTES"})
    void aSignalPutsOffTheEndUntilItIsGone(Signal signal) {
        assertThat(end(millis -> millis < 5_000 ? Set.of(signal) : Set.of()))
                .isEqualTo("SETTLED at 5000");
    }

    @Test
    void silenceEndsTheWaitAfterTheQuietPeriod() {
        assertThat(end(millis -> Set.of(), millis -> millis <= 300 ? "a" : null))
                .isEqualTo("SETTLED at 500");
    }

    @Test
    void aClientThatPollsDelaysTheExpectedStateButDoesNotPreventIt() {
        assertThat(end(millis -> Set.of(GOAL_MET, CLIENT_REQUESTS, CLIENT_COMPUTES)))
                .isEqualTo("SETTLED at 1000");
    }

    @Test
    void retriesAreNoProgress() {
        assertThat(
                        end(
                                millis -> Set.of(GOAL_UNMET, CLIENT_REQUESTS, CLIENT_COMPUTES),
                                millis -> "a"))
                .isEqualTo("STALLED at 10100");
        assertThat(end(millis -> Set.of(STATE_CHANGED), millis -> "a"))
                .isEqualTo("RESTLESS at 11100");
    }

    @ParameterizedTest
    @CsvSource({"SUSPENDED, 40000", "CLIENT_COMPUTES, 39900"})
    void theTimeoutBeginsWhenTheClientCanAct(Signal signal, int end) {
        assertThat(
                        end(millis ->
                                millis <= 30_000 ? Set.of(GOAL_UNMET, signal) : Set.of(GOAL_UNMET)))
                .isEqualTo("STALLED at " + end);
    }

    @Test
    void briefWorkInTheBackgroundDoesNotRestartTheTimeout() {
        assertThat(
                        end(millis ->
                                millis % 2_000 == 0
                                        ? Set.of(GOAL_UNMET, CLIENT_COMPUTES)
                                        : Set.of(GOAL_UNMET)))
                .isEqualTo("STALLED at 10500");
    }

    @Test
    void endlessProgressEndsToo() {
        assertThat(end(millis -> Set.of(STATE_CHANGED), millis -> "field-" + millis))
                .isEqualTo("RESTLESS at 121000");
    }

    @Test
    void aClientThatBacksOffMayPauseForLongerThanTheTimeout() {
        var writes = Set.of(2_500, 7_600, 17_900, 38_400);

        assertThat(
                        end(
                                millis ->
                                        Set.of(
                                                millis < 38_400
                                                        ? Signal.GOAL_UNMET
                                                        : Signal.GOAL_MET),
                                millis -> writes.contains(millis) ? "f" + millis : null))
                .isEqualTo("SETTLED at 38400");
    }
}
