package dev.kaptan.scheduler.queue;

import dev.kaptan.scheduler.model.CachedPod;

import java.time.Instant;
import java.util.Comparator;

/**
 * A Pod in the scheduling queue.
 *
 * @param attempts the number of scheduling attempts
 * @param firstQueuedAt when the Pod was first queued
 * @param queuedAt when the Pod entered its current sub-queue
 * @param sequence a counter that orders Pods queued at the same instant
 */
public record QueuedPod(
        CachedPod pod, int attempts, Instant firstQueuedAt, Instant queuedAt, long sequence) {

    /** Orders by priority, then by time in the queue. */
    static final Comparator<QueuedPod> BY_PRIORITY =
            Comparator.comparingInt((QueuedPod queued) -> queued.pod().priority())
                    .reversed()
                    .thenComparingLong(QueuedPod::sequence);

    QueuedPod withPod(CachedPod newer) {
        return new QueuedPod(newer, attempts, firstQueuedAt, queuedAt, sequence);
    }

    QueuedPod movedAt(Instant now, long nextSequence) {
        return new QueuedPod(pod, attempts, firstQueuedAt, now, nextSequence);
    }

    QueuedPod attempted() {
        return new QueuedPod(pod, attempts + 1, firstQueuedAt, queuedAt, sequence);
    }
}
