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
        description = "Time, memory and latency from 100 to 30,000 Pods, beside Kubernetes")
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

    /** The result for one size. Only Kaptan's pauses are measured. */
    private record Result(double seconds, double megabytes, double p99Millis, double pauseMillis) {}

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
                var size = "%d Pods on %d Nodes: ".formatted(pods, nodesFor(pods));
                table.add(size + "until all are ready, s", rounds, Result::seconds, 1, Target.NONE);
                table.add(
                        size + "resident memory, MB",
                        rounds,
                        Result::megabytes,
                        0,
                        Target.atMost(0.5));
                table.add(
                        size + "p99, ms (target: 1000)", rounds, Result::p99Millis, 0, Target.NONE);
                writePlot(sides, results);
            }
        }
        table.report().addTable(pauses(sides, results));
        return table.report();
    }

    private BenchmarkReport pauses(List<Side> sides, List<AlternatingRounds<Result>> results) {
        var report = BenchmarkReport.of("Form", "Pods", "Longest GC pause, ms (target: 500)");
        for (int side = 0; side < sides.size() && sides.get(side) != Side.KUBERNETES; side++) {
            for (int size = 0; size < sizes.size(); size++) {
                var rounds = results.get(size).byServer().get(side);
                report.row(
                        sides.get(side).title(),
                        sizes.get(size),
                        MeasurementSample.of(rounds, Result::pauseMillis).summary(0));
            }
        }
        return report;
    }

    private static int nodesFor(int pods) {
        return Math.ceilDiv(pods, PODS_PER_NODE);
    }

    private static Result measure(RunningCluster cluster, int pods, Duration churn)
            throws IOException, InterruptedException {
        var server = cluster.server();
        var pauses =
                server instanceof KaptanServer kaptan ? GcPauseLog.start(kaptan.launcher()) : null;
        try (var _ = new KubeletStubs(cluster, BenchmarkNodes.names(nodesFor(pods)))) {
            var nodes = BenchmarkNodes.registered(cluster.client(), nodesFor(pods));
            nodes.stop();
            RunningCluster.await("the Nodes", Duration.ofSeconds(1), nodes::areSchedulable);
            double seconds = secondsUntilReady(cluster, pods);
            double p99 = PodChurn.p99Millis(cluster.endpoint(), churn);
            return new Result(
                    seconds,
                    server.residentMegabytes(),
                    p99,
                    pauses == null ? Double.NaN : pauses.longestMillis());
        }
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
