package dev.kaptan.cluster.memory;

import dev.kaptan.helpers.time.Deadline;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Waits for a cluster in memory to finish its work. */
public final class IdleWait {

    /** How long an operation waits for the cluster to be idle before it goes on regardless. */
    public static final Duration BRIEF = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    private IdleWait() {}

    /** Returns once nothing is busy, or else what is still busy at the timeout. */
    public static List<String> poll(Supplier<List<String>> work, Duration timeout) {
        var deadline = Deadline.in(timeout);
        var busy = work.get();
        try {
            while (!busy.isEmpty() && deadline.pause(POLL_INTERVAL)) {

                busy = work.get();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return busy;
    }
}
