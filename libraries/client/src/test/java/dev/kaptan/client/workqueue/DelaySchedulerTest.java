package dev.kaptan.client.workqueue;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

class DelaySchedulerTest {
    /** A Job's deadline may be more than 300 years away. */
    @Test
    void acceptsDelaysThatOverflowLongNanoseconds() throws InterruptedException {
        List<String> ran = new ArrayList<>();
        var soon = new CountDownLatch(1);
        var timers = DelayScheduler.timerThread("test");
        try {
            var delayer = DelayScheduler.over(timers);
            delayer.after(Duration.ofDays(365_000), () -> ran.add("late"));
            delayer.after(Duration.ofMillis(1), soon::countDown);
            assertThat(soon.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(ran).isEmpty();
        } finally {
            timers.shutdownNow();
        }
    }
}
