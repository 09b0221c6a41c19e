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
 * How long a change takes from its request to each of many watchers. The next change is sent when
 * all of them have the last one, so that no queue is measured.
 */
final class WatchLatencyMeasurement {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final BenchmarkResource kind;
    private final String name;
    private final int changes;
    private final long[] sent;
    private final Semaphore arrived = new Semaphore(0);

    /**
     * @param name of an object that is not there yet
     */
    WatchLatencyMeasurement(BenchmarkResource kind, String name, int changes) {
        this.kind = kind;
        this.name = name;
        this.changes = changes;
        this.sent = new long[changes];
    }

    /** The rate is that of events at all watchers together. */
    ClosedLoopLoad.LoadResult measure(ApiServerEndpoint server, int watchers) throws IOException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                var writer = server.connect();
                var clients = new ConnectedClients(server, watchers)) {
            kind.create(writer, name);
            var arrivals = new ArrayList<Future<long[]>>();
            clients.connections().forEach(each -> arrivals.add(threads.submit(() -> watch(each))));
            awaitAll(watchers);
            for (int i = 0; i < changes; i++) {
                sent[i] = System.nanoTime();
                kind.patch(writer, name, Integer.toString(i));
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

    /** The first event is the object as it was created. */
    private long[] watch(RawHttpConnection connection) throws IOException {
        var times = new long[changes + 1];
        var events = new AtomicInteger();
        connection.watch(
                kind.path() + "?watch=true&fieldSelector=metadata.name%3D" + name,
                () -> {
                    times[events.get()] = System.nanoTime();
                    arrived.release();
                    return events.incrementAndGet() <= changes;
                });
        return times;
    }

    private void awaitAll(int watchers) throws IOException, InterruptedException {
        if (!arrived.tryAcquire(watchers, PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new IOException("an event has not reached every watcher within " + PATIENCE);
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
