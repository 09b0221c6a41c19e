package dev.kaptan.benchmarks.servers;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.DirectoryDeleter;
import dev.kaptan.benchmarks.process.KaptanLauncher;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.exploration.OperatorExploration;
import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.exploration.manifest.OperatorManifests;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares {@code kaptan explore} with the start of etcd and kube-apiserver, which any other tool
 * would need for each run. The operator is the correct one of {@code testing/operators}.
 */
@Command(name = "explore", description = "kaptan explore against starts of etcd and kube-apiserver")
public final class ExplorationBenchmark implements Benchmark {

    private static final int PORT = 17443;
    private static final int WARM_UP_CLUSTERS = 3;
    private static final Path PROJECT = Path.of("testing/operators/greeting");

    /** With these, the operator makes 20 writes: 12 to create, 4 to edit and 4 to delete. */
    private static final String SAMPLES =
            """
            {apiVersion: example.com/v1, kind: Greeting, metadata: {name: ada}, spec: {name: Ada, farewell: true}}
            ---
            {apiVersion: example.com/v1, kind: Greeting, metadata: {name: bob}, spec: {name: Bob, farewell: true}}
            """;

    @Option(names = "--apiserver", required = true, paramLabel = "FILE")
    private Path apiServer = Path.of("");

    @Option(names = "--etcd", required = true, paramLabel = "FILE")
    private Path etcd = Path.of("");

    @Option(names = "--rounds", description = "of the starts")
    private int rounds = 7;

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kaptan-benchmark");
        var keys =
                new KaptanLauncher(KaptanLauncher.LOCAL_SCRIPT, work.resolve("keys"), 16443, 12379);
        try {
            keys.run("up", "--engine=simulated");
            keys.run("down");
            var samples = Files.writeString(work.resolve("samples.yaml"), SAMPLES);
            var manifests =
                    OperatorManifests.of(
                            new OperatorManifests.Sources(
                                    ManifestFiles.read(List.of(PROJECT.resolve("config/crd"))),
                                    List.of(),
                                    ManifestFiles.read(List.of(samples)),
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    null));
            IntStream.range(0, WARM_UP_CLUSTERS).forEach(_ -> clusterSeconds(manifests));
            var starts =
                    AlternatingRounds.<Double>of(
                            "start",
                            1,
                            rounds,
                            (server, _) ->
                                    server == 0
                                            ? clusterSeconds(manifests)
                                            : EnvtestStartupBenchmark.seconds(
                                                    new UpstreamServer(
                                                            apiServer,
                                                            etcd,
                                                            keys.data(),
                                                            work.resolve("run"),
                                                            PORT)));
            long start = System.nanoTime();
            System.err.println(
                    LocalCommandRunner.run(
                            keys.script().toString(),
                            "explore",
                            "--crds=" + PROJECT + "/config/crd",
                            "--apply=" + samples,
                            "--report-dir=" + work,
                            "--",
                            PROJECT + "/greeting_operator.py"));
            double exploration = (System.nanoTime() - start) / 1e9;
            long writes =
                    Files.readString(work.resolve("junit.xml"))
                            .lines()
                            .filter(line -> line.contains(":restart-before:"))
                            .count();
            return BenchmarkReport.of(
                            "", "kaptan explore", "one start of etcd and kube-apiserver", "times")
                    .compare(
                            "a further cluster with the CRD, s",
                            starts.own(),
                            starts.other(),
                            Double::doubleValue,
                            3)
                    .compare(
                            "an operator with " + writes + " writes, s",
                            List.of(exploration),
                            List.of(
                                    MeasurementSample.of(starts.other(), Double::doubleValue)
                                            .median()),
                            Double::doubleValue,
                            1);
        } finally {
            keys.run("reset");
            DirectoryDeleter.delete(work);
        }
    }

    private static double clusterSeconds(OperatorManifests manifests) {
        long start = System.nanoTime();
        try (var cluster =
                new OperatorExploration.ClusterOptions(
                                KubernetesRelease.DEFAULT, 1, List.of(), null)
                        .start(PORT)) {
            cluster.enableComponents();
            new OperatorInstaller(manifests, "", "").install(cluster);
            return (System.nanoTime() - start) / 1e9;
        }
    }
}
