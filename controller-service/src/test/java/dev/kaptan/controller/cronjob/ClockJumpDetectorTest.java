package dev.kaptan.controller.cronjob;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;

class ClockJumpDetectorTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Deque<Runnable> timers = new ArrayDeque<>();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private int jumps;
    private final ClockJumpDetector watch =
            new ClockJumpDetector(
                    () -> now,
                    (delay, task) -> {
                        assertThat(delay).isEqualTo(MINUTE);
                        timers.add(task);
                    },
                    () -> jumps++);

    /** Advances the timers by a minute, and the clock by a minute plus an offset. */
    private void minute(Duration off) {
        now = now.plus(MINUTE).plus(off);
        timers.remove().run();
    }

    @Test
    void reportsNothingWhileTheClockMatchesTheTimers() {
        watch.start();
        for (int i = 0; i < 100; i++) {
            minute(Duration.ofMillis(i % 2 == 0 ? 900 : -900));
        }
        assertThat(jumps).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PT1H", "-PT1H", "PT5S", "-PT5S"})
    void reportsEveryJumpOnce(String by) {
        watch.start();
        for (int i = 1; i <= 3; i++) {
            minute(Duration.parse(by));
            minute(Duration.ZERO);
            assertThat(jumps).isEqualTo(i);
        }
    }

    @Test
    void stopsCheckingAfterClose() {
        watch.start();
        watch.close();
        minute(Duration.ofHours(1));
        assertThat(jumps).isZero();
        assertThat(timers).isEmpty();
    }
}
