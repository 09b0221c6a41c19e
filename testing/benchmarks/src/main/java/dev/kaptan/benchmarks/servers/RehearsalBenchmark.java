package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.builtin.BuiltInImage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares a rehearsal with starting upstream's control plane and running the same two Helm
 * commands. With real Pods, upstream also has its kubelet, and Helm waits for the Pods.
 */
@Command(
        name = "rehearse",
        description = "kaptan rehearse of a small chart, beside Helm on a new Kubernetes (root)")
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
                spec:
                  containers:
                  - name: web
                    image: %s
                    env: [{name: VERSION, value: "{{ .Chart.Version }}"}]
                    readinessProbe: {httpGet: {port: 80}, periodSeconds: 1}
            """;

    private static final String RELEASE =
            """
            apiVersion: helm.toolkit.fluxcd.io/v2
            kind: HelmRelease
            metadata: {name: web-%1$d}
            spec:
              chart: {spec: {chart: ./chart-%1$d, sourceRef: {kind: GitRepository, name: flux-system}}}
            """;

    @Option(names = "--helm", paramLabel = "FILE")
    private String helm = "helm";

    @Option(
            names = "--releases",
            paramLabel = "N",
            description =
                    "Instead, compare one run on a Flux repository with N changed releases with N"
                            + " runs of --baseline")
    private int releases;

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        return releases > 0 ? repository() : oneChart();
    }

    private BenchmarkReport repository() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options)) {
            var charts = charts(planes.directory());
            var repository = planes.directory().resolve("repository");
            writeReleases(repository, "1.0.0");
            LocalCommandRunner.run(
                    "sh",
                    "-c",
                    "cd \"$0\" && git init -q && git add . && git -c user.name=a -c"
                            + " user.email=a@example.com commit -qm old",
                    repository.toString());
            writeReleases(repository, "1.1.0");
            var sides = List.of(Side.JVM, Side.BASELINE);
            var seconds =
                    AlternatingRounds.of(
                            "rehearse",
                            1,
                            options.rounds,
                            (server, _) -> {
                                if (sides.get(server) == Side.JVM) {
                                    return rehearse(
                                            Side.JVM,
                                            List.of("--since=HEAD", repository.toString()));
                                }
                                double sum = 0;
                                for (int i = 0; i < releases; i++) {
                                    sum += rehearse(Side.BASELINE, charts);
                                }
                                return sum;
                            });
            var table = new TargetTable(sides);
            table.add(
                    releases + " changed releases, s",
                    seconds,
                    each -> each,
                    2,
                    Target.atMost(0.3));
            return table.report();
        }
    }

    private void writeReleases(Path repository, String version) throws IOException {
        for (int i = 0; i < releases; i++) {
            chart(repository.resolve("chart-" + i), version);
            Files.writeString(repository.resolve("release-" + i + ".yaml"), RELEASE.formatted(i));
        }
    }

    private BenchmarkReport oneChart() throws IOException, InterruptedException {
        var table = new TargetTable(options.selection.sides());
        try (var planes = new ControlPlanes(options)) {
            table.add(
                    "Start, install and upgrade, s",
                    measure(planes, false),
                    each -> each,
                    2,
                    Target.atMost(1),
                    Target.atMost(0.4));
        }
        if (options.selection.sides().contains(Side.BASELINE)) {
            return table.report(); // it may not run real Pods
        }
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            table.add(
                    "The same with real Pods, s",
                    measure(planes, true),
                    each -> each,
                    2,
                    Target.atMost(0.5));
        }
        return table.report();
    }

    private AlternatingRounds<Double> measure(ControlPlanes planes, boolean realPods)
            throws IOException, InterruptedException {
        var charts = charts(planes.directory());
        var arguments = new ArrayList<>(charts);
        if (realPods) {
            arguments.add("--engine=embedded");
        }
        planes.prepare(cluster -> cluster.client().getKubernetesVersion());
        var sides = planes.sides();
        return AlternatingRounds.of(
                "rehearse",
                sides.size(),
                1,
                options.rounds,
                (server, _) ->
                        sides.get(server) == Side.KUBERNETES
                                ? upgrade(planes.all().get(server), charts, realPods)
                                : rehearse(sides.get(server), arguments));
    }

    private static List<String> charts(Path directory) throws IOException {
        return List.of(
                chart(directory.resolve("old"), "1.0.0"), chart(directory.resolve("new"), "1.1.0"));
    }

    private static String chart(Path chart, String version) throws IOException {
        Files.writeString(
                Files.createDirectories(chart.resolve("templates")).resolve("web.yaml"),
                TEMPLATE.formatted(BuiltInImage.HELLO.reference()));
        Files.writeString(
                chart.resolve("Chart.yaml"),
                "{apiVersion: v2, name: web, version: " + version + "}");
        return chart.toString();
    }

    private double rehearse(Side side, List<String> arguments)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                options.selection.command(side).toString(),
                                "rehearse",
                                "--helm=" + helm));
        command.addAll(arguments);
        long begin = System.nanoTime();
        LocalCommandRunner.run(command.toArray(String[]::new));
        return RunningCluster.secondsSince(begin);
    }

    /** Does not count the shutdown. */
    private double upgrade(ControlPlanes.ControlPlane plane, List<String> charts, boolean realPods)
            throws IOException, InterruptedException {
        var kubeconfig = "--kubeconfig=" + plane.kubeconfig();
        long begin = System.nanoTime();
        return plane.measure(cluster -> {
            for (var chart : charts) {
                LocalCommandRunner.run(
                        helm,
                        "upgrade",
                        "--install",
                        "app",
                        chart,
                        kubeconfig,
                        "--wait=" + (realPods ? "watcher" : "hookOnly"));
            }
            double seconds = RunningCluster.secondsSince(begin);
            if (realPods) {
                LocalCommandRunner.run(helm, "uninstall", "app", kubeconfig);
                RunningCluster.await(
                        "the end of the Pods",
                        () -> cluster.isEmpty("/api/v1/pods?labelSelector=app"));
            }
            return seconds;
        });
    }
}
