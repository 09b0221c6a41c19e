package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.kubernetes.BenchmarkNodes;
import dev.kaptan.benchmarks.process.GcPauseLog;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Objects;
import java.util.function.ToDoubleFunction;

/** Measures how time, memory and latency grow with the number of Pods, on new clusters. */
@Command(
        name = "scale",
        description = "Time, memory and latency by the number of Pods, beside Kubernetes")
public final class ScaleBenchmark implements Benchmark {

    private static final int PODS_PER_NODE = 30;
    private static final int PODS_PER_DEPLOYMENT = 100;
    private static final int PODS_PER_NAMESPACE = 3000;
    private static final int WARM_UP_PODS = 100;
    private static final String TIME = "Until all Pods are ready, s";
    private static final String MEMORY = "Resident memory, MB";

    @Option(names = "--pods", split = ",", description = "The sizes, with 30 Pods per Node")
    private List<Integer> sizes = List.of(100, 1000, 5000, 30_000);

    @Option(names = "--churn-seconds", description = "How long to change 20 Pods per second")
    private int churnSeconds = 30;

    @Option(names = "--plot", paramLabel = "FILE", description = "The SVG file to write")
    private Path plot = Path.of("testing/benchmarks/target/scale.svg");

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    /**
     * The result for one size.
     *
     * @param pauseMillis known only for Kaptan
     * @param objectsPerPod known only for a JVM, like {@code bytesPerPod}
     */
    private record Result(
            double seconds,
            double megabytes,
            PodChurn.Latencies p99,
            double pauseMillis,
            double objectsPerPod,
            double bytesPerPod,
            double deletionSeconds) {}

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var sides = options.selection.sides();
        var table = new TargetTable(sides);
        var results = new ArrayList<AlternatingRounds<Result>>();
        try (var planes = new ControlPlanes(options)) {
            planes.prepare(cluster ->
                    measure(
                            cluster,
                            Math.min(sizes.getFirst(), WARM_UP_PODS),
                            Duration.ofSeconds(1)));
            for (int pods : sizes) {
                var rounds =
                        planes.onNewClusters(
                                pods + " Pods",
                                cluster ->
                                        measure(cluster, pods, Duration.ofSeconds(churnSeconds)));
                results.add(rounds);
                addRows(table, "%d Pods on %d Nodes: ".formatted(pods, nodesFor(pods)), rounds);
                writePlot(sides, results);
            }
        }
        return table.report();
    }

    private static void addRows(TargetTable table, String size, AlternatingRounds<Result> rounds) {
        table.add(size + "until all are ready, s", rounds, Result::seconds, 1, Target.NONE);
        table.add("Resident memory, MB", rounds, Result::megabytes, 0, _ -> Target.atMost(0.5));
        table.add("Live objects per Pod", rounds, Result::objectsPerPod, 0, Target.NONE);
        table.add("Live bytes per Pod", rounds, Result::bytesPerPod, 0, Target.NONE);
        table.add("Longest GC pause, ms", rounds, Result::pauseMillis, 0, Target.NONE);
        table.add(
                "p99 of a Pod change, ms (objective: 1,000)",
                rounds,
                each -> each.p99().change(),
                0,
                Target.NONE);
        table.add(
                "p99 of a list, ms (objective: 30,000)",
                rounds,
                each -> each.p99().list(),
                0,
                Target.NONE);
        table.add(
                "p99 of a Pod's start, ms (objective: 5,000)",
                rounds,
                each -> each.p99().podStart(),
                0,
                Target.NONE);
        table.add(
                "Deleting a namespace of Pods, s", rounds, Result::deletionSeconds, 1, Target.NONE);
    }

    private static int nodesFor(int pods) {
        return Math.ceilDiv(pods, PODS_PER_NODE);
    }

    private static Result measure(RunningCluster cluster, int pods, Duration churn)
            throws IOException, InterruptedException {
        var server = cluster.server();
        var launcher = server instanceof KaptanServer kaptan ? kaptan.launcher() : null;
        var jvm = launcher != null && launcher.process().isJvm() ? launcher.process() : null;
        var names = BenchmarkNodes.names(nodesFor(pods));
        try (var _ = new KubeletStubs(cluster, names)) {
            var nodes = BenchmarkNodes.registered(cluster.client(), names.size());
            nodes.stop();
            RunningCluster.await(
                    "the Nodes", Duration.ofMillis(1000 + names.size()), nodes::areSchedulable);
            var empty = jvm == null ? null : jvm.liveHeap();
            var pauses = launcher == null ? null : GcPauseLog.start(launcher);
            double seconds = secondsUntilReady(cluster, pods);
            double megabytes = server.residentMegabytes();
            var p99 = PodChurn.measure(cluster, names, namespace(0), churn);
            double pause = pauses == null ? Double.NaN : pauses.longestMillis();
            var full =
                    jvm == null
                            ? null
                            : jvm.liveHeap(); // after the pauses, to which it would add one
            return new Result(
                    seconds,
                    megabytes,
                    p99,
                    pause,
                    empty == null || full == null
                            ? Double.NaN
                            : (double) (full.objects() - empty.objects()) / pods,
                    empty == null || full == null
                            ? Double.NaN
                            : (double) (full.bytes() - empty.bytes()) / pods,
                    secondsToDelete(cluster, namespace(0)));
        }
    }

    /** Deletes the Deployments, so that the garbage collector deletes their Pods. */
    private static double secondsToDelete(RunningCluster cluster, String namespace)
            throws InterruptedException {
        long begin = System.nanoTime();
        cluster.client().apps().deployments().inNamespace(namespace).delete();
        RunningCluster.await(
                "the deletion",
                Duration.ofMillis(200),
                () ->
                        cluster.isEmpty(
                                "/api/v1/namespaces/" + namespace + "/pods?resourceVersion="));
        return RunningCluster.secondsSince(begin);
    }

    private static double secondsUntilReady(RunningCluster cluster, int pods)
            throws IOException, InterruptedException {
        for (int first = 0; first < pods; first += PODS_PER_NAMESPACE) {
            cluster.createNamespace(namespace(first));
        }
        long begin = System.nanoTime();
        for (int first = 0; first < pods; first += PODS_PER_DEPLOYMENT) {
            cluster.createDeployment(
                    namespace(first), "d" + first, Math.min(PODS_PER_DEPLOYMENT, pods - first));
        }
        // Each poll lists all Deployments, so larger clusters are polled less often.
        RunningCluster.await(
                "the Pods", Duration.ofMillis(100 + pods / 10), () -> readyPods(cluster) >= pods);
        return RunningCluster.secondsSince(begin);
    }

    private static String namespace(int pod) {
        return "n" + pod / PODS_PER_NAMESPACE;
    }

    private static int readyPods(RunningCluster cluster) {
        return cluster.client().apps().deployments().inAnyNamespace().list().getItems().stream()
                .filter(deployment -> deployment.getStatus() != null)
                .mapToInt(deployment ->
                        Objects.requireNonNullElse(deployment.getStatus().getReadyReplicas(), 0))
                .sum();
    }

    private void writePlot(List<Side> sides, List<AlternatingRounds<Result>> results)
            throws IOException {
        var panels =
                List.of(
                        panel(TIME, sides, results, Result::seconds),
                        panel(MEMORY, sides, results, Result::megabytes));
        Files.createDirectories(plot.toAbsolutePath().getParent());
        Files.writeString(plot, new ScalePlot(sizes.subList(0, results.size()), panels).svg());
    }

    private static ScalePlot.Panel panel(
            String title,
            List<Side> sides,
            List<AlternatingRounds<Result>> results,
            ToDoubleFunction<Result> metric) {
        var medians = new EnumMap<Side, List<Double>>(Side.class);
        for (var side : sides) {
            medians.put(
                    side,
                    results.stream()
                            .map(rounds -> rounds.byServer().get(sides.indexOf(side)))
                            .map(rounds -> MeasurementSample.of(rounds, metric).median())
                            .toList());
        }
        return new ScalePlot.Panel(title, medians);
    }
}
