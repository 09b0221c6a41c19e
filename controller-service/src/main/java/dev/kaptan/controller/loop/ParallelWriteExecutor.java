package dev.kaptan.controller.loop;

import dev.kaptan.service.concurrent.BlockingIoThreads;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;

/** Runs writes concurrently, with one limit shared by all controllers. */
public final class ParallelWriteExecutor implements AutoCloseable {
    private final ExecutorService executor = BlockingIoThreads.perTask("write");
    private final Semaphore inFlight;

    public ParallelWriteExecutor(int maxConcurrent) {
        inFlight = new Semaphore(maxConcurrent);
    }

    /** Runs all writes and waits for them. Returns each result or failure, in order. */
    public <T> List<Result<T>> runAll(List<? extends Callable<T>> writes)
            throws InterruptedException {
        if (writes.size() == 1) {
            return List.of(bounded(writes.getFirst()));
        }
        var futures =
                executor.invokeAll(
                        writes.stream()
                                .<Callable<Result<T>>>map(write -> () -> bounded(write))
                                .toList());
        return futures.stream().map(future -> join(future::get)).toList();
    }

    private <T> Result<T> bounded(Callable<T> write) throws InterruptedException {
        inFlight.acquire();
        try {
            return new Result.Succeeded<>(write.call());
        } catch (RuntimeException failure) {
            return new Result.Failed<>(failure);
        } catch (InterruptedException stopping) {
            throw stopping;
        } catch (Exception failure) {
            return new Result.Failed<>(new IllegalStateException(failure));
        } finally {
            inFlight.release();
        }
    }

    private interface ResultFuture<T> {
        Result<T> get() throws ExecutionException, InterruptedException;
    }

    private static <T> Result<T> join(ResultFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException | ExecutionException stopped) {
            return new Result.Failed<>(new IllegalStateException("stopped", stopped));
        }
    }

    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** The result of a write. */
    public sealed interface Result<T> {
        record Succeeded<T>(T value) implements Result<T> {}

        record Failed<T>(RuntimeException cause) implements Result<T> {}
    }
}
