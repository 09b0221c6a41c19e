package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.kubernetes.PodStartupBenchmark;
import dev.kaptan.benchmarks.process.KaptanLauncher;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Compares two builds on new clusters with real containers. */
@Command(name = "first-use", description = "The first up and a Pod's start of two builds, in turn")
public final class FirstUseBenchmark implements Benchmark {

    private static final TargetTable.Target NO_SLOWER = TargetTable.Target.atMost(1.03);

    @Option(
            names = "--baseline",
            required = true,
            description = "The kaptan script of the other build")
    private Path baseline = KaptanLauncher.LOCAL_SCRIPT;

    @Option(names = "--rounds")
    private int rounds = 7;

    @Option(names = "--pods")
    private int pods = 7;

    @Option(names = "--image", description = "An image that the engine has, with a sleep command")
    private String image = "busybox:1.36";

    private record Round(double up, double pod) {}

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var results =
                AlternatingRounds.of(
                        "first use",
                        1,
                        rounds,
                        (server, _) -> round(server == 0 ? KaptanLauncher.LOCAL_SCRIPT : baseline));
        var table = new TargetTable("Baseline");
        table.add("First up, s", results, Round::up, 2, NO_SLOWER);
        table.add("Deployment of one Pod until ready, s", results, Round::pod, 3, NO_SLOWER);
        return table.report();
    }

    private Round round(Path script) throws IOException, InterruptedException {
        var launcher =
                new KaptanLauncher(
                        script, Files.createTempDirectory("kaptan-benchmark"), 16443, 12379);
        try {
            long start = System.nanoTime();
            launcher.run("up");
            double up = (System.nanoTime() - start) / 1e9;
            return new Round(
                    up,
                    PodStartupBenchmark.medianStart(
                            launcher.data().resolve("kubeconfig"), pods, image));
        } finally {
            launcher.run("reset");
        }
    }
}
