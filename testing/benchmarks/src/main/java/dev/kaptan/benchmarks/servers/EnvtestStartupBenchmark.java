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

/**
 * Compares the start of the programs of {@code kaptan envtest} with that of etcd and
 * kube-apiserver.
 */
@Command(
        name = "envtest",
        description = "kaptan envtest and etcd with kube-apiserver until ready, in turn")
public final class EnvtestStartupBenchmark implements Benchmark {

    private static final int PORT = 17443;

    @Mixin private final EnvtestOptions options = new EnvtestOptions();

    @Option(names = "--rounds", description = "After one that warms up this JVM")
    private int rounds = 7;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var sides = options.selection.sides();
        var work = Files.createTempDirectory("kaptan-benchmark");
        var keys =
                new KaptanLauncher(options.selection.issuer(), work.resolve("keys"), 16443, 12379);
        try {
            keys.run("up", "--engine=simulated");
            keys.run("down");
            var servers =
                    options.writeAssets(work).stream()
                            .map(assets ->
                                    new UpstreamServer(
                                            assets.resolve("kube-apiserver"),
                                            assets.resolve("etcd"),
                                            keys.data(),
                                            work.resolve("run"),
                                            PORT))
                            .toList();
            var seconds =
                    AlternatingRounds.of(
                            "start",
                            sides.size(),
                            1,
                            rounds,
                            (server, _) -> seconds(servers.get(server)));
            var table = new TargetTable(sides);
            table.add(
                    "envtest until ready, s",
                    seconds,
                    each -> each,
                    2,
                    Target.NONE,
                    Target.atMost(0.1));
            return table.report();
        } finally {
            keys.run("reset");
            DirectoryDeleter.delete(work);
        }
    }

    static double seconds(UpstreamServer server) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            server.start();
            return (System.nanoTime() - start) / 1e9;
        } finally {
            server.reset();
        }
    }
}
