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
 * Compares the start of the programs of {@code kaptan envtest} with that of etcd and
 * kube-apiserver.
 */
@Command(
        name = "envtest",
        description = "kaptan envtest and etcd with kube-apiserver until ready, in turn")
public final class EnvtestStartupBenchmark implements Benchmark {

    private static final int PORT = 17443;

    @Option(names = "--apiserver", required = true, paramLabel = "FILE")
    private Path apiServer = Path.of("");

    @Option(names = "--etcd", required = true, paramLabel = "FILE")
    private Path etcd = Path.of("");

    @Option(names = "--rounds")
    private int rounds = 7;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kaptan-benchmark");
        var keys =
                new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, work.resolve("keys"), 16443, 12379);
        try {
            keys.run("up", "--engine=simulated");
            keys.run("down");
            var assets =
                    Path.of(
                            LocalCommandRunner.run(
                                            keys.script().toString(),
                                            "envtest",
                                            "--directory=" + work)
                                    .lines()
                                    .toList()
                                    .getLast());
            var own = new ArrayList<Double>();
            var upstream = new ArrayList<Double>();
            for (int i = 0; i < rounds; i++) {
                own.add(
                        seconds(
                                new UpstreamServer(
                                        assets.resolve("kube-apiserver"),
                                        assets.resolve("etcd"),
                                        keys.data(),
                                        work.resolve("run"),
                                        PORT)));
                upstream.add(
                        seconds(
                                new UpstreamServer(
                                        apiServer, etcd, keys.data(), work.resolve("run"), PORT)));
            }
            return BenchmarkReport.of("", "kaptan envtest", "etcd and kube-apiserver", "times")
                    .compare("until ready, s", own, upstream, Double::doubleValue, 2);
        } finally {
            keys.run("reset");
            DirectoryDeleter.delete(work);
        }
    }

    static double seconds(UpstreamServer server) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try {
            var endpoint = server.start();
            return (System.nanoTime() - start) / 1e9;
        } finally {
            server.reset();
        }
    }
}
