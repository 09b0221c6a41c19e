package dev.kaptan.client.testing;

import dev.kaptan.client.workqueue.DelayScheduler;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that the test advances manually. Due tasks run on the test's thread. */
public final class FakeClock implements InstantSource, DelayScheduler {
    private record ScheduledTask(Instant due, Runnable run) {}

    private final PriorityQueue<ScheduledTask> tasks =
            new PriorityQueue<>(Comparator.comparing(ScheduledTask::due));
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public Instant instant() {
        return now;
    }

    @Override
    public void after(Duration delay, Runnable task) {
        tasks.add(new ScheduledTask(now.plus(delay), task));
    }

    public void advance(Duration time) {
        var until = now.plus(time);
        while (!tasks.isEmpty() && !tasks.peek().due.isAfter(until)) {
            var next = tasks.poll();
            now = next.due;
            next.run.run();
        }
        now = until;
    }
}
