package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.AlternatingRounds.RoundTask;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Compares how long an envtest suite takes on Kaptan and on etcd with kube-apiserver, including
 * their start and stop. Kaptan has its AOT cache. A suite that fails ends the benchmark.
 */
@Command(
        name = "envtest-suite",
        description = "a test suite on kaptan envtest and on etcd with kube-apiserver, in turn")
public final class EnvtestSuiteBenchmark implements Benchmark {

    @Mixin private final EnvtestOptions options = new EnvtestOptions();

    @Option(
            names = "--suite",
            required = true,
            paramLabel = "COMMAND",
            description = "a shell command that runs compiled tests on $KUBEBUILDER_ASSETS")
    private String suite = "";

    @Option(names = "--rounds", description = "after the first")
    private int rounds = 3;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var table = new TargetTable(options.selection.sides());
        var work = Files.createTempDirectory("kaptan-benchmark");
        try {
            var assets = options.writeAssets(work);
            RoundTask<Double> task = (server, _) -> seconds(assets.get(server));
            var first = AlternatingRounds.of("first run", assets.size(), 0, 1, task);
            table.add("First run, s", first, each -> each, 2, Target.NONE);
            if (rounds > 0) {
                var further = AlternatingRounds.of("further runs", assets.size(), 0, rounds, task);
                table.add("Further runs, s", further, each -> each, 2, Target.NONE);
            }
            return table.report();
        } finally {
            DirectoryDeleter.delete(work);
        }
    }

    private double seconds(Path assets) throws IOException, InterruptedException {
        long start = System.nanoTime();
        LocalCommandRunner.run("env", "KUBEBUILDER_ASSETS=" + assets, "sh", "-c", suite);
        return (System.nanoTime() - start) / 1e9;
    }
}
