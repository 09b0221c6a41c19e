package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;

/** Compares the duration of {@code kaptan status} in both forms, each on a cluster of its own. */
@Command(name = "status", description = "kaptan status of the native executable, beside the JVM's")
public final class StatusBenchmark implements Benchmark {

    @Mixin private final SideOptions selection = new SideOptions();

    @Option(names = "--rounds", description = "After one that is not measured")
    private int rounds = 5;

    @Option(names = "--port", description = "The first of 200 ports to use")
    private int port = 16443;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var sides =
                selection.sides().stream()
                        .filter(side -> side != Side.KUBERNETES)
                        .toList()
                        .reversed();
        if (sides.isEmpty()) {
            throw new IllegalArgumentException("Kubernetes has no such command");
        }
        var work = Files.createTempDirectory("kaptan-benchmark");
        var clusters = new ArrayList<KaptanLauncher>();
        try {
            for (var side : sides) {
                int first = port + clusters.size() * ControlPlanes.PORTS_PER_SERVER;
                clusters.add(
                        new KaptanLauncher(
                                selection.command(side),
                                work.resolve(side.name()),
                                first,
                                first + ControlPlanes.PORTS_PER_SERVER / 2));
                clusters.getLast().run("up", "--engine=simulated");
            }
            var seconds =
                    AlternatingRounds.of(
                            "status",
                            sides.size(),
                            1,
                            rounds,
                            (server, _) -> seconds(clusters.get(server)));
            var table = new TargetTable(sides);
            table.add("kaptan status, s", seconds, each -> each, 3, Target.atMost(0.05));
            return table.report();
        } finally {
            for (var cluster : clusters) {
                cluster.run("reset");
            }
            DirectoryDeleter.delete(work);
        }
    }

    private static double seconds(KaptanLauncher cluster) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        cluster.run("status");
        return RunningCluster.secondsSince(begin);
    }
}
