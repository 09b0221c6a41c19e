package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.ProcessUsage;
import dev.kaptan.benchmarks.servers.PodStreams.Transfer;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Moves data through kubectl on a new cluster, so the first transfers include compiling their code.
 * Kaptan's CPU time and memory are those of its process, and upstream's those of its API server and
 * its kubelet.
 */
@Command(
        name = "streams",
        description = "kubectl logs, exec, cp and port-forward, beside Kubernetes (root)")
public final class StreamsBenchmark implements Benchmark {

    private record Row(Transfer transfer, int megabytes) {}

    private record Cost(double megabytesPerSecond, double cpuSeconds) {}

    private record Result(Map<Row, Cost> costs, long addedMegabytes) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--megabytes", split = ",")
    private List<Integer> sizes = List.of(1000, 100);

    @Option(names = "--what", split = ",", description = "Some of ${COMPLETION-CANDIDATES}")
    private List<Transfer> transfers = List.of(Transfer.values());

    @Option(names = "--kubectl", paramLabel = "FILE")
    private Path kubectl = Path.of("kubectl");

    @Option(names = "--busybox", paramLabel = "FILE", description = "A statically linked BusyBox")
    private Path busybox = Path.of("/bin/busybox");

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            planes.prepare(RunningCluster::endpoint);
            var results =
                    planes.onNewClusters(
                            "streams", cluster -> measure(cluster, planes.directory()));
            var table = new TargetTable(planes.sides());
            for (var row : rows()) {
                var what = "%s, %d MB".formatted(row.transfer().title(), row.megabytes());
                table.add(
                        what + ", MB/s",
                        results,
                        each -> cost(each, row).megabytesPerSecond(),
                        0,
                        Target.atLeast(1));
                table.add(
                        "Its CPU, s",
                        results,
                        each -> cost(each, row).cpuSeconds(),
                        2,
                        Target.atMost(0.5));
            }
            table.add("Added memory, MB", results, Result::addedMegabytes, 0, Target.NONE);
            return table.report();
        }
    }

    private static Cost cost(Result result, Row row) {
        return Objects.requireNonNull(result.costs().get(row));
    }

    private List<Row> rows() {
        return sizes.stream()
                .flatMap(size -> transfers.stream().map(transfer -> new Row(transfer, size)))
                .toList();
    }

    private Result measure(RunningCluster cluster, Path directory)
            throws IOException, InterruptedException {
        var streams = new PodStreams(cluster, kubectl, busybox, directory);
        var servers =
                cluster.server() instanceof UpstreamNode upstream
                        ? upstream.streamingProcesses()
                        : cluster.server().processes();
        servers.forEach(ProcessUsage::resetPeak);
        long resident = servers.stream().mapToLong(ProcessUsage::residentMegabytes).sum();
        var costs = new HashMap<Row, Cost>();
        for (var row : rows()) {
            streams.prepare(row.transfer(), row.megabytes());
            double cpu = cpuSeconds(servers);
            long begin = System.nanoTime();
            streams.run(row.transfer(), row.megabytes());
            var cost =
                    new Cost(
                            row.megabytes() / RunningCluster.secondsSince(begin),
                            cpuSeconds(servers) - cpu);
            System.err.println(row + ": " + cost);
            costs.put(row, cost);
        }
        long peak = servers.stream().mapToLong(ProcessUsage::peakResidentMegabytes).sum();
        cluster.deletePods();
        return new Result(costs, peak - resident);
    }

    private static double cpuSeconds(List<ProcessUsage> processes) {
        return processes.stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
    }
}
