package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the latency from a write request to each of many watchers. The next write is sent only
 * after all watchers have received the previous event, so queueing is not measured.
 */
final class WatchLatencyMeasurement {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final BenchmarkResource benchmarkResource;
    private final String name;
    private final int changes;
    private final long[] sent;
    private final Semaphore arrived = new Semaphore(0);

    /** Creates a measurement that changes a new object {@code name} the given number of times. */
    WatchLatencyMeasurement(BenchmarkResource benchmarkResource, String name, int changes) {
        this.benchmarkResource = benchmarkResource;
        this.name = name;
        this.changes = changes;
        this.sent = new long[changes];
    }

    /** Runs the measurement. The result's rate is events per second, summed over all watchers. */
    ClosedLoopLoad.LoadResult measure(ApiServerEndpoint server, int watchers)
            throws IOException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var writer = server.connect();
                var clients = new ConnectedClients(server, watchers)) {
            benchmarkResource.create(writer, name);
            var arrivals = new ArrayList<Future<long[]>>();
            clients.connections().forEach(each -> arrivals.add(threads.submit(() -> watch(each))));
            awaitAll(watchers);
            for (int i = 0; i < changes; i++) {
                sent[i] = System.nanoTime();
                benchmarkResource.patch(writer, name, Integer.toString(i));
                awaitAll(watchers);
            }
            double seconds = (System.nanoTime() - sent[0]) / 1e9;
            var millis =
                    MeasurementSample.of(
                            arrivals.stream()
                                    .map(this::millis)
                                    .flatMapToDouble(Arrays::stream)
                                    .toArray());
            return new ClosedLoopLoad.LoadResult(
                    watchers, watchers / seconds * changes, millis.median(), millis.quantile(0.99));
        }
    }

    /** Returns the arrival time of each event, starting with the initial ADDED event. */
    private long[] watch(RawHttpConnection connection) throws IOException {
        var times = new long[changes + 1];
        var events = new AtomicInteger();
        connection.watch(
                benchmarkResource.path() + "?watch=true&fieldSelector=metadata.name%3D" + name,
                () -> {
                    times[events.get()] = System.nanoTime();
                    arrived.release();
                    return events.incrementAndGet() <= changes;
                });
        return times;
    }

    private void awaitAll(int watchers) throws IOException, InterruptedException {
        if (!arrived.tryAcquire(watchers, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("an event has not reached every watcher within " + TIMEOUT);
        }
    }

    private double[] millis(Future<long[]> arrivals) {
        try {
            long[] times = arrivals.get();
            var millis = new double[changes];
            Arrays.setAll(millis, i -> (times[i + 1] - sent[i]) / 1e6);
            return millis;
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("a watcher has failed", e);
        }
    }
}
