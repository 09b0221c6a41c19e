package dev.kaptan.api.engine.server.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FairShareLimiterTest {

    private final FairShareLimiter share = new FairShareLimiter(100);

    private int takeAll(String user) {
        int taken = 0;
        while (share.tryAcquire(user, 1)) {
            taken++;
        }
        return taken;
    }

    @Test
    void leavesSomeForTheNextUser() {
        assertThat(takeAll("greedy")).isEqualTo(51);
        assertThat(takeAll("second")).isBetween(24, 26);
        assertThat(takeAll("third")).isBetween(11, 13);
        assertThat(takeAll("greedy")).isZero();
    }

    @Test
    void isFullyAvailableAgainAfterRelease() {
        int taken = takeAll("greedy");
        share.release("greedy", taken);
        assertThat(share.inUse()).isZero();
        assertThat(takeAll("other")).isEqualTo(taken);
    }

    @Test
    void neverGrantsMoreThanTheTotal() {
        assertThat(share.tryAcquire("big", 101)).isFalse();
        assertThat(share.tryAcquire("big", 100)).isTrue();
        assertThat(share.tryAcquire("late", 1)).isFalse();
    }
}
