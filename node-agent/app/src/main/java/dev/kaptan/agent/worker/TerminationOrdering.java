package dev.kaptan.agent.worker;

import dev.kaptan.agent.plan.PodAction;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Delays a container's stop signal until the containers earlier in the termination order have
 * exited.
 */
final class TerminationOrdering {

    private final TreeMap<Integer, CountDownLatch> remaining = new TreeMap<>();

    TerminationOrdering(List<PodAction.KillTarget> targets) {
        for (var target : targets) {
            remaining.computeIfAbsent(
                    target.order(),
                    order ->
                            new CountDownLatch(
                                    (int)
                                            targets.stream()
                                                    .filter(t -> t.order() == order)
                                                    .count()));
        }
    }

    /**
     * Waits until all containers with a lower termination order have exited, or until the timeout.
     */
    void await(int order, Duration atMost) throws InterruptedException {
        long end = System.nanoTime() + atMost.toNanos();
        for (var earlier : remaining.headMap(order).values()) {
            if (!earlier.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return;
            }
        }
    }

    void markStopped(int order) {
        Objects.requireNonNull(remaining.get(order)).countDown();
    }
}
