package dev.kaptan.benchmarks.process;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Compares the latency of everyday commands between two builds, each with a simulated cluster. */
@Command(name = "commands", description = "kaptan status and kaptan kubectl of two builds, in turn")
public final class CliLatencyBenchmark implements Benchmark {

    @Option(names = "--launcher", description = "The kaptan script to measure")
    private Path launcher = KaptanLauncher.LOCAL_SCRIPT;

    @Option(names = "--baseline", description = "The kaptan script to compare it with")
    private Path baseline = KaptanLauncher.LOCAL_SCRIPT;

    @Option(names = "--rounds")
    private int rounds = 15;

    /**
     * The duration of {@code kaptan status} and the overhead of {@code kaptan kubectl} over
     * kubectl, in seconds.
     */
    private record Round(double status, double kubectlOverhead) {}

    @Override
    public BenchmarkReport run() throws Exception {
        var own =
                new KaptanLauncher(
                        launcher, Files.createTempDirectory("kaptan-benchmark"), 16443, 12379);
        var other =
                new KaptanLauncher(
                        baseline, Files.createTempDirectory("kaptan-benchmark"), 17443, 13379);
        var owns = new ArrayList<Round>();
        var others = new ArrayList<Round>();
        try {
            own.run("up", "--engine=simulated");
            other.run("up", "--engine=simulated");
            for (int i = 0; i < rounds; i++) {
                owns.add(round(own));
                others.add(round(other));
            }
        } finally {
            try {
                own.run("reset");
            } finally {
                other.run("reset");
            }
        }
        return BenchmarkReport.of("measurement", "this build", "baseline", "ratio")
                .row(
                        "status, s",
                        MeasurementSample.of(owns, Round::status).summary(2),
                        MeasurementSample.of(others, Round::status).summary(2),
                        MeasurementSample.ofRatios(owns, others, Round::status).summary(2))
                .row(
                        "added to kubectl, s",
                        MeasurementSample.of(owns, Round::kubectlOverhead).summary(2),
                        MeasurementSample.of(others, Round::kubectlOverhead).summary(2),
                        "");
    }

    private static Round round(KaptanLauncher cluster) throws IOException, InterruptedException {
        var script = cluster.script().toString();
        var data = cluster.data().toString();
        double wrapped = seconds(script, "kubectl", "--data-dir", data, "get", "nodes");
        double plain = seconds("kubectl", "--kubeconfig", data + "/kubeconfig", "get", "nodes");
        return new Round(seconds(script, "status", "--data-dir", data), wrapped - plain);
    }

    private static double seconds(String... command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        LocalCommandRunner.run(List.of(command));
        return (System.nanoTime() - start) / 1e9;
    }
}
