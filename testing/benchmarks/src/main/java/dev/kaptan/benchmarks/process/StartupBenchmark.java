package dev.kaptan.benchmarks.process;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Measures how long {@code ./kaptan up} takes to report that the cluster is ready. */
@Command(name = "startup", description = "./kaptan up until ready, in a temporary data directory")
public final class StartupBenchmark implements Benchmark {

    @Option(names = "--rounds")
    private int rounds = 5;

    @Option(names = "--port")
    private int port = 16443;

    @Option(names = "--state-port")
    private int statePort = 12379;

    @Override
    public BenchmarkReport run() throws Exception {
        Path data = Files.createTempDirectory("kaptan-benchmark");
        var launcher = new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, data, port, statePort);
        var seconds = new double[rounds + 1];
        try {
            for (int i = 0; i <= rounds; i++) {
                seconds[i] = up(launcher);
                System.err.printf("up %d: %.2f s%n", i, seconds[i]);
                launcher.run("down", "--keep-pods");
            }
        } finally {
            launcher.run("reset");
        }
        MeasurementSample again =
                MeasurementSample.of(Arrays.copyOfRange(seconds, 1, seconds.length));
        return BenchmarkReport.of("first up, new data, s", "later ups, s")
                .row(MeasurementSample.of(seconds[0]).summary(2), again.summary(2));
    }

    private static double up(KaptanLauncher launcher) throws IOException, InterruptedException {
        long start = System.nanoTime();
        launcher.run("up");
        return (System.nanoTime() - start) / 1e9;
    }
}
