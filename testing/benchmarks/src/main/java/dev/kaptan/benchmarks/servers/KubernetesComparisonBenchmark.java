package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.TargetTable.Target.atLeast;
import static dev.kaptan.benchmarks.servers.TargetTable.Target.atMost;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.kubernetes.BenchmarkNodes;
import dev.kaptan.benchmarks.process.ProcessUsage;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Compares a standalone cluster with upstream's control plane in the first minutes of both. */
@Command(
        name = "compare",
        description =
                "Restart, idle usage, scheduling and requests of new clusters, beside Kubernetes")
public final class KubernetesComparisonBenchmark implements Benchmark {

    /** The size of the measured workloads relative to those that warm up this JVM. */
    private static final int WARM_UP_DIVISOR = 4;

    private static final int WARM_DEPLOYMENTS = 5;

    /** The processes of a control plane that has several, in the order of their start. */
    private static final List<String> PROCESSES =
            List.of("store", "API server", "controllers", "scheduler");

    enum Row {
        RESTART,
        IDLE,
        SCHEDULE,
        WARM,
        REQUESTS
    }

    @Option(names = "--rows", split = ",", description = "Any of ${COMPLETION-CANDIDATES}")
    private List<Row> rows = List.of(Row.RESTART, Row.IDLE, Row.SCHEDULE, Row.REQUESTS);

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
                    case WARM -> compareWarmScheduling(planes, table);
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
        var runs = planes.onNewClusters("schedule", this::schedule);
        table.add(
                "%d replicas bound over %d Nodes, s".formatted(replicas, nodes),
                runs,
                SchedulingRun::seconds,
                1,
                side -> atMost(side.isServices() ? 1.25 : side == Side.NATIVE ? 0.3 : 1 / 3.0));
        table.add("Resident memory, MB", runs, SchedulingRun::megabytes, 0, ofServices(1.1));
        if (planes.sides().stream()
                .allMatch(side -> side.isServices() || side == Side.KUBERNETES)) {
            for (var name : PROCESSES) {
                int index = PROCESSES.indexOf(name);
                table.add(
                        "CPU of the %s, s".formatted(name),
                        runs,
                        run -> run.cpuSeconds().get(index),
                        1,
                        side -> index == 0 && side == Side.SERVICES ? atMost(2.5) : Target.NONE);
            }
        }
    }

    private static Function<Side, Target> ofServices(double ratio) {
        return side -> side.isServices() ? atMost(ratio) : Target.NONE;
    }

    /**
     * @param cpuSeconds of each process, since before the Nodes were created
     */
    private record SchedulingRun(double seconds, double megabytes, List<Double> cpuSeconds) {}

    /** Runs a workload once the Nodes are schedulable. They do not run the Pods. */
    private <T> T withNodes(RunningCluster cluster, ControlPlanes.Workload<T> workload)
            throws IOException, InterruptedException {
        var simulated = BenchmarkNodes.passive(cluster.client(), nodes);
        try {
            RunningCluster.await("the Nodes", Duration.ofSeconds(1), simulated::areSchedulable);
            return workload.run(cluster);
        } finally {
            simulated.stop();
        }
    }

    private SchedulingRun schedule(RunningCluster cluster)
            throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        var processes = cluster.server().processes();
        var before = processes.stream().map(ProcessUsage::cpuSeconds).toList();
        return withNodes(
                cluster,
                _ ->
                        new SchedulingRun(
                                deploy(cluster, 1),
                                cluster.server().residentMegabytes(),
                                IntStream.range(0, before.size())
                                        .mapToObj(
                                                i -> processes.get(i).cpuSeconds() - before.get(i))
                                        .toList()));
    }

    private void compareWarmScheduling(ControlPlanes planes, TargetTable table)
            throws IOException, InterruptedException {
        table.add(
                "%d more replicas once warm, s".formatted(replicas),
                planes.onNewClusters("warm", this::scheduleWarm),
                seconds -> seconds,
                1,
                _ -> atMost(0.5));
    }

    private double scheduleWarm(RunningCluster cluster) throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        return withNodes(cluster, this::deployInTurn);
    }

    /** Returns the best time of Kubernetes, or the mean of Kaptan's last two. */
    private double deployInTurn(RunningCluster cluster) throws InterruptedException {
        var seconds = new ArrayList<Double>();
        while (seconds.size() < WARM_DEPLOYMENTS) {
            seconds.add(deploy(cluster, seconds.size() + 1));
        }
        System.err.println("Deployments: " + seconds);
        return cluster.server() instanceof UpstreamControlPlane
                ? Collections.min(seconds)
                : (seconds.removeLast() + seconds.removeLast()) / 2;
    }

    /** Creates the Deployment of this number, and returns the seconds until its Pods are bound. */
    private double deploy(RunningCluster cluster, int number) throws InterruptedException {
        long begin = System.nanoTime();
        cluster.createDeployment("default", "load-" + number, replicas);
        RunningCluster.await(
                "the bindings",
                Duration.ofMillis(250),
                () -> areAllBound(cluster, number * replicas));
        return RunningCluster.secondsSince(begin);
    }

    /** Polls, because a busy kube-apiserver ends a watch of all Pods again and again. */
    private static boolean areAllBound(RunningCluster cluster, int pods) {
        var first =
                cluster.client()
                        .pods()
                        .inNamespace("default")
                        .list(new ListOptionsBuilder().withLimit(1L).build());
        long others = Objects.requireNonNullElse(first.getMetadata().getRemainingItemCount(), 0L);
        return first.getItems().size() + others == pods
                && cluster.isEmpty(RunningCluster.PODS + "?fieldSelector=spec.nodeName%3D");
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
