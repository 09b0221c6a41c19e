package dev.kaptan.api.engine.registry.service;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** Does the same for many things at once: each waits for the store, which takes them together. */
final class ConcurrentForEach {

    /** Leaves the store room for requests. */
    private static final int MOST = 64;

    private ConcurrentForEach() {}

    /** Ends early where a step fails, and throws that. */
    static <T> void forEach(Collection<T> all, Consumer<T> step) {
        var left = new ConcurrentLinkedQueue<T>(all);
        var failures = new ConcurrentLinkedQueue<RuntimeException>();
        try (var threads = BlockingIoThreads.perTask("claims")) {
            for (int i = 0; i < Math.min(MOST, all.size()); i++) {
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
