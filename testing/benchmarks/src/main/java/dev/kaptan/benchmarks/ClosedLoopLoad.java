package dev.kaptan.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * A closed-loop load generator: each client sends its next request as soon as it has a response.
 */
public final class ClosedLoopLoad {

    /** Sends one request. {@code number} increases with each request of the same client. */
    @FunctionalInterface
    public interface LoadOperation {
        void run(int client, int number) throws Exception;
    }

    /** The throughput and latency of a load run. */
    public record LoadResult(int clients, double perSecond, double p50Millis, double p99Millis) {}

    private ClosedLoopLoad() {}

    /** Runs the operation for the given time. A failing operation aborts the benchmark. */
    public static LoadResult during(Duration time, int clients, LoadOperation operation)
            throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        return run(clients, client -> runUntil(end, client, operation));
    }

    /** Runs the operation with the numbers 0 to {@code total - 1}, shared among the clients. */
    public static LoadResult times(int total, int clients, LoadOperation operation)
            throws InterruptedException {
        return run(clients, client -> runShare(total, clients, client, operation));
    }

    private interface ClientLoop {
        long[] run(int client) throws Exception;
    }

    private static LoadResult run(int clients, ClientLoop client) throws InterruptedException {
        var running = new ArrayList<Callable<long[]>>();
        for (int i = 0; i < clients; i++) {
            int number = i;
            running.add(() -> client.run(number));
        }
        long start = System.nanoTime();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<long[]>> done = threads.invokeAll(running);
            return result(clients, System.nanoTime() - start, done);
        }
    }

    private static LoadResult result(int clients, long nanos, List<Future<long[]>> done)
            throws InterruptedException {
        var millis = new ArrayList<double[]>();
        for (Future<long[]> one : done) {
            try {
                millis.add(Arrays.stream(one.get()).mapToDouble(took -> took / 1e6).toArray());
            } catch (ExecutionException failed) {
                throw new IllegalStateException("a client failed", failed.getCause());
            }
        }
        double[] all = millis.stream().flatMapToDouble(Arrays::stream).toArray();
        MeasurementSample sample = MeasurementSample.of(all);
        return new LoadResult(
                clients, all.length / (nanos / 1e9), sample.median(), sample.quantile(0.99));
    }

    private static long[] runUntil(long end, int client, LoadOperation operation) throws Exception {
        var took = new GrowableLongArray();
        for (int i = 0; System.nanoTime() < end; i++) {
            took.add(time(client, i, operation));
        }
        return took.toArray();
    }

    private static long[] runShare(int total, int clients, int client, LoadOperation operation)
            throws Exception {
        var took = new GrowableLongArray();
        for (int i = client; i < total; i += clients) {
            took.add(time(client, i, operation));
        }
        return took.toArray();
    }

    private static long time(int client, int number, LoadOperation operation) throws Exception {
        long start = System.nanoTime();
        operation.run(client, number);
        return System.nanoTime() - start;
    }

    /** A growable {@code long} array that avoids boxing during measurements. */
    private static final class GrowableLongArray {

        private long[] values = new long[1024];
        private int size;

        void add(long value) {
            if (size == values.length) {
                values = Arrays.copyOf(values, 2 * size);
            }
            values[size++] = value;
        }

        long[] toArray() {
            return Arrays.copyOf(values, size);
        }
    }
}
