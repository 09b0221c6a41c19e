package dev.kaptan.exploration.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Instant;

class RunLimiterTest {
    private Instant now = Instant.EPOCH;
    private double load;
    private final RunLimiter limiter = new RunLimiter(1, () -> load, () -> now);

    private boolean admitsLaterAt(double share) {
        now = now.plusSeconds(1);
        load = share;
        return limiter.tryAcquire();
    }

    @Test
    void onlyTheGuaranteedRunsStartOnABusyOrUnknownHost() {
        assertThat(admitsLaterAt(1)).isTrue();
        assertThat(admitsLaterAt(0.9)).isFalse();
        assertThat(admitsLaterAt(-1)).isFalse();

        limiter.release();
        assertThat(admitsLaterAt(1)).isTrue();
    }

    @Test
    void anIdleHostGetsOneMoreRunForEachSample() {
        assertThat(limiter.tryAcquire()).isTrue();

        assertThat(admitsLaterAt(0.3)).isTrue();
        assertThat(limiter.tryAcquire()).isFalse();
        assertThat(admitsLaterAt(0.3)).isTrue();
    }
}
