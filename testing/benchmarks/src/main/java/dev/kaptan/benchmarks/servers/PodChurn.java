package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.kubernetes.BenchmarkNodes;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.service.Cleanups;

import io.fabric8.kubernetes.api.model.PartialObjectMetadata;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Measures upstream's scalability SLIs: creates and deletes Pods at the rate for which upstream
 * states its objectives, while each Node watches its Pods and a client lists a namespace.
 */
final class PodChurn {

    private static final int CHANGES_PER_SECOND = 20;
    private static final int CLIENTS = 10;
    private static final int PARALLEL_HANDSHAKES = 8;

    /** A client deletes a Pod after that many further ones, which is after about ten seconds. */
    private static final int PODS_PER_CLIENT = 10;

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":{
             "nodeSelector":{"%s":"true"},
             "terminationGracePeriodSeconds":0,"containers":[{"name":"c","image":"busybox:1.36"}]}}
            """;

    /**
     * The 99th percentiles, in milliseconds. Each operation is timed from when it was due, so a
     * stalled server cannot hide by delaying later requests.
     *
     * @param podStart until a watch reports the Pod as running; infinite if it never does
     */
    record Latencies(double change, double list, double podStart) {}

    private final RunningCluster cluster;
    private final Map<String, Long> created = new ConcurrentHashMap<>();
    private final Map<String, Long> running = new ConcurrentHashMap<>();

    private PodChurn(RunningCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * @param listed the namespace whose Pods are listed once a second
     */
    static Latencies measure(
            RunningCluster cluster, List<String> nodes, String listed, Duration duration)
            throws IOException, InterruptedException {
        var churn = new PodChurn(cluster);
        try (var stop = new Cleanups()) {
            var threads = Executors.newVirtualThreadPerTaskExecutor();
            stop.add(threads::shutdownNow);
            churn.watchNodes(nodes, threads, stop);
            churn.watchStarts(stop);
            var lists = threads.submit(() -> churn.list(listed, duration));
            double change = churn.change(duration);
            return new Latencies(change, lists.get(), churn.podStart());
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    /** Lists and then watches the Pods of each Node, as its kubelet would. */
    private void watchNodes(List<String> nodes, ExecutorService threads, Cleanups stop)
            throws IOException, InterruptedException {
        ClosedLoopLoad.times(
                nodes.size(),
                PARALLEL_HANDSHAKES,
                (_, number) -> {
                    var connection = stop.own(cluster.endpoint().connect());
                    connection.get("/version");
                    var path =
                            "/api/v1/pods?watch=true&allowWatchBookmarks=true&resourceVersion=0"
                                    + "&fieldSelector=spec.nodeName%3D"
                                    + nodes.get(number);
                    var opened = new CountDownLatch(1);
                    var unused =
                            threads.submit(() -> {
                                connection.watch(
                                        path,
                                        () -> {
                                            opened.countDown();
                                            return true;
                                        });
                                return null;
                            });
                    var unusedIfEmpty = opened.await(1, TimeUnit.SECONDS);
                });
    }

    private void watchStarts(Cleanups stop) throws InterruptedException {
        var informers =
                stop.own(new SharedInformers(cluster.client(), SkippedObjectListener.toLog()));
        informers
                .of(
                        new WatchedResource<>(
                                PartialObjectMetadata.class, PODS, "status.phase=Running", true))
                .handle(
                        InformerEventHandler.onAny(pod ->
                                running.putIfAbsent(
                                        pod.getMetadata().getName(), System.nanoTime())));
        informers.start();
        RunningCluster.await("the watch", informers::isPastListing);
    }

    private double list(String namespace, Duration duration)
            throws IOException, InterruptedException {
        var millis = new double[Math.toIntExact(duration.toSeconds())];
        try (var connection = cluster.endpoint().connect()) {
            long begin = System.nanoTime();
            for (int i = 0; i < millis.length; i++) {
                long due = begin + TimeUnit.SECONDS.toNanos(i);
                TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                connection.get("/api/v1/namespaces/" + namespace + "/pods");
                millis[i] = (System.nanoTime() - due) / 1e6;
            }
        }
        return MeasurementSample.of(millis).quantile(0.99);
    }

    private double change(Duration duration) throws IOException, InterruptedException {
        var millis = new double[Math.toIntExact(duration.toSeconds() * CHANGES_PER_SECOND)];
        try (var clients = new ConnectedClients(cluster.endpoint(), CLIENTS)) {
            var connections = clients.connections();
            long begin = System.nanoTime();
            ClosedLoopLoad.times(
                    millis.length,
                    CLIENTS,
                    (client, number) -> {
                        long due = begin + TimeUnit.SECONDS.toNanos(number) / CHANGES_PER_SECOND;
                        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
                        change(
                                connections.get(client),
                                "churn-" + client + "-",
                                number / CLIENTS,
                                due);
                        millis[number] = (System.nanoTime() - due) / 1e6;
                    });
        }
        return MeasurementSample.of(millis).quantile(0.99);
    }

    /** Creates a client's first Pods, and then deletes the oldest and creates one in turn. */
    private void change(RawHttpConnection connection, String prefix, int step, long due)
            throws IOException {
        int later = step - PODS_PER_CLIENT;
        if (later >= 0 && later % 2 == 0) {
            connection.delete(PODS + "/" + prefix + later / 2);
        } else {
            var name = prefix + (later < 0 ? step : PODS_PER_CLIENT + later / 2);
            created.put(name, due);
            connection.post(PODS, POD.formatted(name, BenchmarkNodes.LABEL));
        }
    }

    private double podStart() throws InterruptedException {
        long begin = System.nanoTime();
        RunningCluster.await(
                "the last Pods",
                () ->
                        running.keySet().containsAll(created.keySet())
                                || RunningCluster.secondsSince(begin) > 10);
        var millis =
                created.entrySet().stream()
                        .mapToDouble(pod -> {
                            var started = running.get(pod.getKey());
                            return started == null
                                    ? Double.POSITIVE_INFINITY
                                    : (started - pod.getValue()) / 1e6;
                        });
        return MeasurementSample.of(millis.toArray()).quantile(0.99);
    }
}
