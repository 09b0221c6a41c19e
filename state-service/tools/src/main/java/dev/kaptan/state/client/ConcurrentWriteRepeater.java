package dev.kaptan.state.client;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/**
 * Repeats a write many times from concurrent callers, so that the store can batch its disk syncs.
 */
record ConcurrentWriteRepeater(long count) {

    private static final int CONCURRENCY = 64;

    void run(Callable<?> write) {
        var left = new AtomicLong(count);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var writers =
                    IntStream.range(0, CONCURRENCY)
                            .mapToObj(each ->
                                    threads.submit(() -> {
                                        while (left.getAndDecrement() > 0) {
                                            write.call();
                                        }
                                        return null;
                                    }))
                            .toList();
            for (Future<?> writer : writers) {
                writer.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MigrationException("interrupted");
        }
    }
}
