package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.PodAction;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Delays the stop signal of a container until containers of earlier turns have ended. */
final class TerminationOrdering {

    private final TreeMap<Integer, CountDownLatch> left = new TreeMap<>();

    TerminationOrdering(List<PodAction.KillTarget> targets) {
        for (var target : targets) {
            left.computeIfAbsent(
                    target.turn(),
                    turn ->
                            new CountDownLatch(
                                    (int) targets.stream().filter(t -> t.turn() == turn).count()));
        }
    }

    /** Waits until everything of earlier turns has ended, but no longer than given. */
    void await(int turn, Duration atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        for (var earlier : left.headMap(turn).values()) {
            if (!earlier.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return;
            }
        }
    }

    void ended(int turn) {
        Objects.requireNonNull(left.get(turn)).countDown();
    }
}
