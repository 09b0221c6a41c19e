package dev.kaptan.api.engine.rest.service;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Runs a store operation for many items concurrently, so that the store can batch them. */
final class ConcurrentForEach {

    /** Limits concurrent store calls, to leave capacity for client requests. */
    private static final int MAX_CONCURRENCY = 64;

    private ConcurrentForEach() {}

    /** Runs the step for all items concurrently. Stops at the first failure and rethrows it. */
    static <T> void forEach(Collection<T> all, Consumer<T> step) {
        var left = new ConcurrentLinkedQueue<T>(all);
        var failures = new ConcurrentLinkedQueue<RuntimeException>();
        try (var threads = BlockingIoThreads.perTask("claims")) {
            for (int i = 0; i < Math.min(MAX_CONCURRENCY, all.size()); i++) {
                threads.execute(() -> work(left, step, failures));
            }
        }
        RuntimeException failure = failures.poll();
        if (failure != null) {
            throw failure;
        }
    }

    private static <T> void work(
            Queue<T> left, Consumer<T> step, Queue<RuntimeException> failures) {
        try {
            for (var next = left.poll(); next != null && failures.isEmpty(); next = left.poll()) {
                step.accept(next);
            }
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }
}
