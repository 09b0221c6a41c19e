package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;

/**
 * Compares how long an envtest suite takes on Kaptan and on etcd with kube-apiserver, including
 * their start and stop. Kaptan has its AOT cache. A suite that fails ends the benchmark.
 */
@Command(
        name = "envtest-suite",
        description = "a test suite on kaptan envtest and on etcd with kube-apiserver, in turn")
public final class EnvtestSuiteBenchmark implements Benchmark {

    @Option(names = "--apiserver", required = true, paramLabel = "FILE")
    private Path apiServer = Path.of("");

    @Option(names = "--etcd", required = true, paramLabel = "FILE")
    private Path etcd = Path.of("");

    @Option(
            names = "--suite",
            required = true,
            paramLabel = "COMMAND",
            description = "a shell command that runs compiled tests on $KUBEBUILDER_ASSETS")
    private String suite = "";

    @Option(names = "--kubernetes-version", description = "that of --apiserver")
    private String version = "1.34";

    @Option(names = "--rounds", description = "after the first")
    private int rounds = 3;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kaptan-benchmark");
        try {
            Files.createSymbolicLink(work.resolve("kube-apiserver"), apiServer.toAbsolutePath());
            Files.createSymbolicLink(work.resolve("etcd"), etcd.toAbsolutePath());
            LocalCommandRunner.run(KaptanLauncher.LOCAL_SCRIPT.toString(), "create-cache");
            var assets =
                    LocalCommandRunner.run(
                                    KaptanLauncher.LOCAL_SCRIPT.toString(),
                                    "envtest",
                                    "--kubernetes-version=" + version,
                                    "--directory=" + work)
                            .lines()
                            .toList()
                            .getLast();
            var own = new ArrayList<Double>();
            var upstream = new ArrayList<Double>();
            for (int i = 0; i <= rounds; i++) {
                own.add(seconds(assets));
                upstream.add(seconds(work.toString()));
            }
            return BenchmarkReport.of("", "kaptan envtest", "etcd and kube-apiserver", "times")
                    .compare(
                            "first run, s",
                            own.subList(0, 1),
                            upstream.subList(0, 1),
                            Double::doubleValue,
                            2)
                    .compare(
                            "further runs, s",
                            own.subList(1, own.size()),
                            upstream.subList(1, own.size()),
                            Double::doubleValue,
                            2);
        } finally {
            DirectoryDeleter.delete(work);
        }
    }

    private double seconds(String assets) throws IOException, InterruptedException {
        long start = System.nanoTime();
        LocalCommandRunner.run("env", "KUBEBUILDER_ASSETS=" + assets, "sh", "-c", suite);
        return (System.nanoTime() - start) / 1e9;
    }
}
