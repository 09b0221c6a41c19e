package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares a rehearsal with starting upstream's control plane and running the same two Helm
 * commands.
 */
@Command(
        name = "rehearse",
        description = "kaptan rehearse of a small chart, beside Helm on a new Kubernetes")
public final class RehearsalBenchmark implements Benchmark {

    private static final String TEMPLATE =
            """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: web}
            data: {version: "{{ .Chart.Version }}"}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {selector: {app: web}, ports: [{port: 80}]}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: web}
            spec:
              replicas: 2
              selector: {matchLabels: {app: web}}
              template:
                metadata: {labels: {app: web}}
                spec: {containers: [{name: web, image: "example.org/web:{{ .Chart.Version }}"}]}
            """;

    @Option(names = "--helm", paramLabel = "FILE")
    private String helm = "helm";

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options)) {
            var charts =
                    List.of(chart(planes.directory(), "1.0.0"), chart(planes.directory(), "1.1.0"));
            planes.prepare(cluster -> cluster.client().getKubernetesVersion());
            var sides = planes.sides();
            var seconds =
                    AlternatingRounds.of(
                            "rehearse",
                            sides.size(),
                            1,
                            options.rounds,
                            (server, _) ->
                                    sides.get(server) == Side.KUBERNETES
                                            ? upgrade(planes.all().get(server), charts)
                                            : rehearse(sides.get(server), charts));
            var table = new TargetTable(sides);
            table.add(
                    "Start, install and upgrade, s",
                    seconds,
                    each -> each,
                    2,
                    Target.atMost(1),
                    Target.atMost(0.4));
            return table.report();
        }
    }

    private static String chart(Path directory, String version) throws IOException {
        var chart = directory.resolve(version);
        Files.writeString(
                Files.createDirectories(chart.resolve("templates")).resolve("web.yaml"), TEMPLATE);
        Files.writeString(
                chart.resolve("Chart.yaml"),
                "{apiVersion: v2, name: web, version: " + version + "}");
        return chart.toString();
    }

    private double rehearse(Side side, List<String> charts)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        LocalCommandRunner.run(
                options.selection.command(side).toString(),
                "rehearse",
                "--helm=" + helm,
                charts.getFirst(),
                charts.getLast());
        return RunningCluster.secondsSince(begin);
    }

    /** Does not wait for any Pod, and does not count the shutdown. */
    private double upgrade(ControlPlanes.ControlPlane plane, List<String> charts)
            throws IOException, InterruptedException {
        long begin = System.nanoTime();
        return plane.measure(_ -> {
            for (var chart : charts) {
                LocalCommandRunner.run(
                        helm,
                        "upgrade",
                        "--install",
                        "app",
                        chart,
                        "--kubeconfig=" + plane.kubeconfig());
            }
            return RunningCluster.secondsSince(begin);
        });
    }
}
