package dev.kaptan.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.service.HeapShrinkPolicy.UsageSample;

import org.junit.jupiter.api.Test;

import java.time.Duration;

class HeapShrinkPolicyTest {
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private long cpu;
    private long now;

    /** Returns a sample one minute later, during which the process used the given CPU seconds. */
    private UsageSample after(double cpuSeconds, int committedMebibytes) {
        now += MINUTE;
        cpu += (long) (cpuSeconds * 1e9);
        return new UsageSample((long) committedMebibytes << 20, cpu, now);
    }

    /** Returns the state after the post-startup GC. */
    private HeapShrinkPolicy started() {
        return HeapShrinkPolicy.initial()
                .afterSample(after(20, 120))
                .afterCollection(after(1, 120), after(0, 80));
    }

    /** Returns the state after the post-startup GC and its follow-up. */
    private HeapShrinkPolicy settled() {
        return started().afterCollection(after(1, 80), after(0, 80));
    }

    @Test
    void releasesStartupHeapInTheFirstIdleMinute() {
        var state = HeapShrinkPolicy.initial();
        var starting = after(20, 120);
        assertThat(state.isDue(starting)).isFalse();
        state = state.afterSample(starting);
        assertThat(state.isDue(after(1, 120))).isTrue();
    }

    @Test
    void doesNotCollectUnderLoad() {
        var state = started();
        assertThat(state.isDue(after(3, 500))).isFalse();
        assertThat(state.isDue(after(60, 512))).isFalse();
    }

    @Test
    void releasesHeapAfterABurst() {
        var state = started();
        var burst = after(40, 500);
        assertThat(state.isDue(burst)).isFalse();
        state = state.afterSample(burst);
        var quiet = after(0.6, 500);
        assertThat(state.isDue(quiet)).isTrue();
        state = state.afterCollection(quiet, after(0, 90));
        assertThat(state.isDue(after(0.6, 90))).isFalse();
    }

    @Test
    void collectsAgainAfterTheFollowUpDelay() {
        var state = started();
        int minutes = 0;
        var sample = after(0.6, 80);
        while (!state.isDue(sample)) {
            state = state.afterSample(sample);
            sample = after(0.6, 80);
            minutes++;
        }
        assertThat(minutes).isBetween(11, 13);
        state = state.afterCollection(sample, after(0, 70));
        for (int minute = 0; minute < 100; minute++) {
            sample = after(0.6, 70);
            assertThat(state.isDue(sample)).isFalse();
            state = state.afterSample(sample);
        }
    }

    @Test
    void followUpCollectionWaitsForAnIdleMinute() {
        var state = started();
        for (int minute = 0; minute < 20; minute++) {
            var busy = after(20, 80);
            assertThat(state.isDue(busy)).isFalse();
            state = state.afterSample(busy);
        }
        assertThat(state.isDue(after(0.6, 80))).isTrue();
    }

    @Test
    void doesNotCollectAHeapThatHasNotGrown() {
        var state = settled();
        for (int minute = 0; minute < 100; minute++) {
            var sample = after(0.6, 80 + minute / 4);
            assertThat(state.isDue(sample)).isFalse();
            state = state.afterSample(sample);
        }
    }

    @Test
    void shrinksAHeapOfAnySizeWithoutPeers() {
        var state = HeapShrinkPolicy.withoutPeers().afterSample(after(20, 4000));
        assertThat(state.isDue(after(1, 4000))).isTrue();
    }

    @Test
    void skipsAHeapThatTakesTooLongToCollect() {
        var state = HeapShrinkPolicy.initial().afterSample(after(20, 900));
        assertThat(state.isDue(after(1, 769))).isFalse();
        assertThat(state.isDue(after(1, 768))).isTrue();
    }
}
