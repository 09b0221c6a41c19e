package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atLeast;
import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.kubernetes.BenchmarkNodes;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Compares a standalone cluster with upstream's control plane in the first minutes of both. */
@Command(
        name = "compare",
        description =
                "Restart, idle usage, scheduling and requests of new clusters, beside Kubernetes")
public final class KubernetesComparisonBenchmark implements Benchmark {

    /** The size of the measured workloads relative to those that warm up this JVM. */
    private static final int WARM_UP_DIVISOR = 4;

    private static final String PODS = "/api/v1/namespaces/default/pods";

    enum Row {
        RESTART,
        IDLE,
        SCHEDULE,
        REQUESTS
    }

    @Option(names = "--rows", split = ",", description = "Any of ${COMPLETION-CANDIDATES}")
    private List<Row> rows = List.of(Row.values());

    @Option(names = "--nodes")
    private int nodes = 200;

    @Option(names = "--replicas")
    private int replicas = 3000;

    @Option(names = "--objects", description = "The ConfigMaps to create, read, patch and list")
    private int objects = 5000;

    @Option(names = "--idle-seconds", description = "How long to wait, and then to measure")
    private int idleSeconds = 60;

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var table = new TargetTable(options.selection.sides());
        try (var planes = new ControlPlanes(options)) {
            planes.prepare(this::warmUp);
            for (var row : rows) {
                switch (row) {
                    case RESTART -> compareRestarts(planes, table);
                    case IDLE -> compareIdleUsage(planes, table);
                    case SCHEDULE -> compareScheduling(planes, table);
                    case REQUESTS -> compareRequests(planes, table);
                }
            }
        }
        return table.report();
    }

    private RequestRates warmUp(RunningCluster cluster) throws IOException, InterruptedException {
        cluster.awaitControllers("warm-up");
        return RequestRates.measure(cluster, Math.ceilDiv(objects, WARM_UP_DIVISOR));
    }

    private void compareRestarts(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var seconds = planes.restarts("restart", RunningCluster::awaitControllers, (_, _) -> {});
        table.add(
                "Restart until controllers work, s",
                seconds,
                each -> each,
                2,
                atMost(1),
                atMost(0.25));
    }

    private void compareIdleUsage(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var usage = AlternatingRounds.<IdleUsage>empty(planes.all().size());
        for (int round = 0; round < options.rounds; round++) {
            var all = IdleUsage.measure(planes, Duration.ofSeconds(idleSeconds));
            System.err.println("idle, round " + round + ": " + all);
            for (int server = 0; server < all.size(); server++) {
                usage.byServer().get(server).add(all.get(server));
            }
        }
        table.add("Idle memory, MB", usage, IdleUsage::megabytes, 0, atMost(0.65), atMost(0.45));
        table.add(
                "Idle CPU from second %d to %d, %% of a core"
                        .formatted(idleSeconds, 2 * idleSeconds),
                usage,
                IdleUsage::cpuPercent,
                1,
                atMost(0.2));
    }

    private void compareScheduling(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var seconds = planes.onNewClusters("schedule", this::secondsUntilBound);
        table.add(
                "%d replicas bound over %d Nodes, s".formatted(replicas, nodes),
                seconds,
                each -> each,
                1,
                atMost(1 / 3.0),
                atMost(0.3));
    }

    /** The Nodes do not run the Pods. */
    private double secondsUntilBound(RunningCluster cluster)
            throws IOException, InterruptedException {
        var simulated = BenchmarkNodes.passive(cluster.client(), nodes);
        try {
            RunningCluster.await("the Nodes", Duration.ofSeconds(1), simulated::areSchedulable);
            long begin = System.nanoTime();
            cluster.createDeployment("default", "load", replicas);
            RunningCluster.await(
                    "the bindings", Duration.ofMillis(250), () -> areAllBound(cluster));
            return RunningCluster.secondsSince(begin);
        } finally {
            simulated.stop();
        }
    }

    /** Polls, because a busy kube-apiserver ends a watch of all Pods again and again. */
    private boolean areAllBound(RunningCluster cluster) {
        var first =
                cluster.client()
                        .pods()
                        .inNamespace("default")
                        .list(new ListOptionsBuilder().withLimit(1L).build());
        long others = Objects.requireNonNullElse(first.getMetadata().getRemainingItemCount(), 0L);
        return first.getItems().size() + others == replicas
                && cluster.isEmpty(PODS + "?fieldSelector=spec.nodeName%3D");
    }

    private void compareRequests(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        var rates =
                planes.onNewClusters("requests", cluster -> RequestRates.measure(cluster, objects));
        table.add("Creates per second", rates, RequestRates::create, 0, atLeast(2));
        table.add("Gets per second", rates, RequestRates::get, 0, atLeast(4), atLeast(2.5));
        table.add("Patches per second", rates, RequestRates::patch, 0, atLeast(3));
        table.add(
                "Lists of %d per second".formatted(objects),
                rates,
                RequestRates::list,
                1,
                atLeast(6));
    }
}
