package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.GrowthTable.seconds;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import io.fabric8.kubernetes.api.model.ListOptionsBuilder;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;

/**
 * Measures the time from a change of a directory with one ConfigMap in each file until the cluster
 * has it. Kubernetes gets the directory from {@code kubectl apply --server-side}, at once.
 */
@Command(
        name = "manifests",
        description = "kaptan up --manifests, beside kubectl apply on Kubernetes")
public final class ManifestsBenchmark implements Benchmark {

    private static final String CONFIG_MAP =
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: %s, namespace: default, labels: {version: %s}}
            data: {settings: %s}
            """;
    private static final String LIST =
            "/api/v1/namespaces/default/configmaps?labelSelector=version%3D";

    /** The ConfigMaps seed and kube-root-ca.crt. */
    private static final int OTHERS = 2;

    private record Result(double all, double one) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--objects", description = "The smaller of two sizes")
    private int objects = 500;

    @Option(names = "--kubectl", paramLabel = "FILE")
    private String kubectl = "kubectl";

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            var results =
                    Results.of(
                            planes,
                            objects,
                            (cluster, size) -> measure(cluster, size, planes.directory()));
            var table = new GrowthTable(planes.sides());
            table.add("All files are new", "objects", results, Result::all, Target.atMost(1));
            table.add("One file has changed", "objects", results, Result::one, Target.atMost(1));
            return table.report();
        }
    }

    private Result measure(RunningCluster cluster, int size, Path parent)
            throws IOException, InterruptedException {
        var directory = Files.createTempDirectory(parent, "manifests");
        write(directory, "seed", "seed");
        if (cluster.server() instanceof KaptanServer kaptan) {
            kaptan.stop();
            kaptan.launcher().run("up", "--manifests=" + directory);
        }
        apply(cluster, directory, "seed", 1);
        var staged = Files.createTempDirectory(parent, "staged");
        for (int i = 0; i < size; i++) {
            write(staged, "settings-" + i, "first");
        }
        var files = Files.move(staged, directory.resolve("all"));
        double all = apply(cluster, directory, "first", size);
        write(files, "settings-" + size / 2, "second");
        return new Result(all, apply(cluster, directory, "second", 1));
    }

    private static void write(Path directory, String name, String version) throws IOException {
        Files.writeString(
                directory.resolve(name + ".yaml"),
                CONFIG_MAP.formatted(name, version, "x".repeat(500)));
    }

    /** Returns the seconds until so many objects have a version. */
    private double apply(RunningCluster cluster, Path directory, String version, int count)
            throws IOException, InterruptedException {
        return seconds(() -> {
            if (!(cluster.server() instanceof KaptanServer)) {
                LocalCommandRunner.run(
                        kubectl,
                        "--kubeconfig=" + cluster.kubeconfig(),
                        "--cache-dir=" + directory.resolveSibling("cache"),
                        "apply",
                        "--server-side",
                        "--recursive",
                        "--filename=" + directory);
            }
            RunningCluster.await(
                    "the version " + version,
                    Duration.ofMillis(50),
                    () ->
                            count == 1
                                    ? !cluster.isEmpty(LIST + version)
                                    : countAll(cluster) >= count + OTHERS);
        });
    }

    /** A list without a selector says how many objects it has left out. */
    private static long countAll(RunningCluster cluster) {
        var page =
                cluster.client()
                        .configMaps()
                        .inNamespace("default")
                        .list(new ListOptionsBuilder().withLimit(1L).build());
        return page.getItems().size()
                + Objects.requireNonNullElse(page.getMetadata().getRemainingItemCount(), 0L);
    }
}
