package dev.kaptan.helpers.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;

class DeadlineTest {
    private static final Duration BRIEF = Duration.ofNanos(1);

    private Instant now = Instant.EPOCH;
    private int polls;

    @Test
    void aConditionIsTriedOnceMoreAtTheDeadlineAndThenNoMore() throws InterruptedException {
        boolean met =
                Deadline.in(Duration.ofSeconds(3), () -> now)
                        .await(
                                BRIEF,
                                () -> {
                                    now = Instant.ofEpochSecond(polls++);
                                    return false;
                                });

        assertThat(met).isFalse();
        assertThat(polls).isEqualTo(4);
    }

    @Test
    void anExpiredDeadlineStillAcceptsAConditionThatHolds() throws InterruptedException {
        assertThat(Deadline.in(Duration.ZERO).await(BRIEF, () -> true)).isTrue();
    }

    @Test
    @Timeout(60)
    void aPauseEndsAtTheDeadline() throws InterruptedException {
        assertThat(Deadline.in(Duration.ofMillis(1), () -> now).pause(Duration.ofDays(1))).isTrue();
    }

    @Test
    void aTimeoutOfCenturiesDoesNotOverflow() {
        assertThat(Deadline.in(Duration.ofDays(1_000_000)).isExpired()).isFalse();
    }
}
