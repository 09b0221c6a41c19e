package dev.kaptan.benchmarks.servers;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.cache.WatchedResource;

import io.fabric8.kubernetes.api.model.PartialObjectMetadata;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/**
 * Stands in for the kubelets of many Nodes, as KWOK does: renews their Leases, and reports each
 * bound Pod as ready with one write. Full simulated kubelets would use more CPU than the control
 * plane that is measured.
 */
final class KubeletStubs implements AutoCloseable {

    private static final int STATUS_CONNECTIONS = 32;
    private static final int LEASE_CONNECTIONS = 32;
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    private static final WatchedResource<PartialObjectMetadata> STARTING_PODS =
            new WatchedResource<>(
                    PartialObjectMetadata.class,
                    "/api/v1/pods",
                    "spec.nodeName!=,status.phase=Pending",
                    true);

    private static final String LEASE =
            """
            {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"%1$s"},
             "spec":{"holderIdentity":"%1$s","leaseDurationSeconds":40,"renewTime":"%2$s"}}
            """;

    /** Has the fields that a kubelet reports, because their size decides the memory. */
    private static final String RUNNING =
            """
            {"status":{"phase":"Running","startTime":"%1$s",
             "hostIP":"192.0.2.1","hostIPs":[{"ip":"192.0.2.1"}],
             "podIP":"%2$s","podIPs":[{"ip":"%2$s"}],"conditions":[
              {"type":"PodReadyToStartContainers","status":"True","lastTransitionTime":"%1$s"},
              {"type":"Initialized","status":"True","lastTransitionTime":"%1$s"},
              {"type":"Ready","status":"True","lastTransitionTime":"%1$s"},
              {"type":"ContainersReady","status":"True","lastTransitionTime":"%1$s"}],
             "containerStatuses":[{"name":"c","ready":true,"started":true,"restartCount":0,
              "state":{"running":{"startedAt":"%1$s"}},"containerID":"containerd://%3$064x",
              "image":"busybox:1.36","imageID":"sha256:%3$064x",
              "allocatedResources":{"cpu":"100m","memory":"100Mi"},
              "resources":{"requests":{"cpu":"100m","memory":"100Mi"}}}]}}
            """;

    private static final DateTimeFormatter MICRO_TIME =
            new DateTimeFormatterBuilder().appendInstant(6).toFormatter(Locale.ROOT);

    private final ApiServerEndpoint server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final BlockingQueue<PartialObjectMetadata> starting = new LinkedBlockingQueue<>();

    private final SharedInformers informers;

    /** Starts serving the Nodes, which may be created later. */
    KubeletStubs(RunningCluster cluster, List<String> nodes) {
        server = cluster.endpoint();
        informers = new SharedInformers(cluster.client(), SkippedObjectListener.toLog());
        informers
                .of(STARTING_PODS)
                .handle(
                        new InformerEventHandler<>() {
                            @Override
                            public void added(PartialObjectMetadata pod) {
                                starting.add(pod);
                            }

                            @Override
                            public void updated(
                                    PartialObjectMetadata before, PartialObjectMetadata after) {}

                            @Override
                            public void deleted(PartialObjectMetadata pod) {}
                        });
        informers.start();
        for (int i = 0; i < STATUS_CONNECTIONS; i++) {
            repeat(this::startNextPod);
        }
        nodes.stream()
                .gather(Gatherers.windowFixed(Math.ceilDiv(nodes.size(), LEASE_CONNECTIONS)))
                .forEach(group -> repeat(connection -> renewLeases(connection, group)));
    }

    @FunctionalInterface
    private interface ConnectionTask {
        void run(RawHttpConnection connection) throws IOException, InterruptedException;
    }

    /** Reconnects after a failure, because servers close idle connections. */
    private void repeat(ConnectionTask task) {
        var unused =
                threads.submit(() -> {
                    while (true) {
                        try (var connection = server.connect()) {
                            connection.get(
                                    "/version"); // servers close a connection that starts silent
                            while (true) {
                                task.run(connection);
                            }
                        } catch (IOException e) {
                            Thread.sleep(RETRY_DELAY);
                            System.err.println("a kubelet stub retries: " + e.getMessage());
                        }
                    }
                });
    }

    private void startNextPod(RawHttpConnection connection)
            throws IOException, InterruptedException {
        var pod = starting.take();
        // A retry must report the same address, because the patch merges addresses.
        int number = pod.getMetadata().getUid().hashCode();
        try {
            patchIfExists(
                    connection,
                    "/api/v1/namespaces/%s/pods/%s/status"
                            .formatted(
                                    pod.getMetadata().getNamespace(), pod.getMetadata().getName()),
                    RUNNING.formatted(
                            Instant.now().truncatedTo(ChronoUnit.SECONDS),
                            "10.244." + (number >> 8 & 255) + "." + (number & 255),
                            number));
        } catch (IOException e) {
            starting.add(pod);
            throw e;
        }
    }

    /** Renews each Lease once, spread over one heartbeat interval. */
    private static void renewLeases(RawHttpConnection connection, List<String> nodes)
            throws IOException, InterruptedException {
        long due = System.nanoTime();
        for (var node : nodes) {
            var lease = LEASE.formatted(node, MICRO_TIME.format(Instant.now()));
            if (!patchIfExists(connection, LEASES + "/" + node, lease)) {
                connection.post(LEASES, lease);
            }
            due += HEARTBEAT_INTERVAL.toNanos() / nodes.size();
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
    }

    private static boolean patchIfExists(RawHttpConnection connection, String path, String patch)
            throws IOException {
        try {
            connection.send("PATCH", path, "application/strategic-merge-patch+json", patch);
            return true;
        } catch (RawHttpConnection.HttpStatusException e) {
            if (e.code() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        informers.close();
        threads.shutdownNow();
    }
}
