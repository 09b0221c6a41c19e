package dev.kaptan.gateway.fairshare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FairShareLimiterTest {

    private final FairShareLimiter share = new FairShareLimiter(100);

    private int takeAll(String user) {
        int taken = 0;
        while (share.tryTake(user, 1)) {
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
    void isWholeAgainWhenAllIsGivenBack() {
        int taken = takeAll("greedy");
        share.giveBack("greedy", taken);
        assertThat(share.taken()).isZero();
        assertThat(takeAll("other")).isEqualTo(taken);
    }

    @Test
    void neverGivesMoreThanThereIs() {
        assertThat(share.tryTake("big", 101)).isFalse();
        assertThat(share.tryTake("big", 100)).isTrue();
        assertThat(share.tryTake("late", 1)).isFalse();
    }
}
