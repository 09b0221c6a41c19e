package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.GrowthTable.seconds;

import static java.util.stream.Collectors.joining;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * Installs a generated chart on a new cluster. Each of its CRDs has about 50 KB, with descriptions,
 * defaults and validation rules, and comes with an object, a ClusterRole, a ConfigMap and a
 * Service.
 */
@Command(name = "chart", description = "helm install of a chart with many CRDs, beside Kubernetes")
public final class ChartBenchmark implements Benchmark {

    private static final String CRD =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: kind%1$ds.%2$s}
            spec:
              group: %2$s
              scope: Namespaced
              names: {plural: kind%1$ds, kind: Kind%1$d}
              versions:
                - name: v1
                  served: true
                  storage: true
                  subresources: {status: {}}
                  schema:
                    openAPIV3Schema:
                      type: object
                      properties:
                        status: {type: object, x-kubernetes-preserve-unknown-fields: true}
                        spec: {type: object, properties: {%3$s}}
            """;
    private static final String SECTION =
            """
            section%1$d: {type: object, x-kubernetes-validations: [{rule: "self.low <= self.high + %2$d"}], \
            properties: {low: {type: integer, default: 1}, high: {type: integer, default: 9}, %3$s}}\
            """;
    private static final String FIELD =
            "field%d: {type: string, maxLength: 63, pattern: '^[-a-z]*$', description: '%s'}";
    private static final String TEMPLATE =
            """
            apiVersion: %2$s/v1
            kind: Kind%1$d
            metadata: {name: {{ .Release.Name }} }
            spec: {section0: {field0: some-value}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: ClusterRole
            metadata: {name: {{ .Release.Name }}-%1$d}
            rules: [{apiGroups: [%2$s], resources: [kind%1$ds], verbs: [get, list, watch]}]
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: {{ .Release.Name }}-%1$d}
            data: {group: %2$s}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: {{ .Release.Name }}-%1$d}
            spec: {selector: {app: controller-%1$d}, ports: [{port: 443}]}
            """;

    private record Result(double seconds, double cpuSeconds) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--crds", description = "The smaller of two sizes")
    private int crds = 10;

    @Option(names = "--helm", paramLabel = "FILE")
    private String helm = "helm";

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            var results =
                    Results.of(
                            planes,
                            crds,
                            (cluster, size) -> install(cluster, write(planes.directory(), size)));
            var table = new GrowthTable(planes.sides());
            table.add("helm install", "CRDs", results, Result::seconds, Target.atMost(1));
            table.add(
                    "CPU time of the cluster",
                    "CRDs",
                    results,
                    Result::cpuSeconds,
                    Target.atMost(1));
            return table.report();
        }
    }

    private static Path write(Path parent, int size) throws IOException {
        var chart = Files.createTempDirectory(parent, "chart");
        Files.writeString(
                chart.resolve("Chart.yaml"), "apiVersion: v2\nname: large\nversion: 1.0.0\n");
        var definitions = Files.createDirectory(chart.resolve("crds"));
        var templates = Files.createDirectory(chart.resolve("templates"));
        for (int i = 0; i < size; i++) {
            var group = "group%d.example.com".formatted(i / 10);
            Files.writeString(
                    definitions.resolve(i + ".yaml"), CRD.formatted(i, group, sections(i)));
            Files.writeString(templates.resolve(i + ".yaml"), TEMPLATE.formatted(i, group));
        }
        return chart;
    }

    /** No two kinds have the same schema or rule, so that no cache hides their cost. */
    private static String sections(int kind) {
        var description =
                "A setting of kind %d, explained at some length. ".formatted(kind).repeat(4);
        var fields =
                IntStream.range(0, 10)
                        .mapToObj(i -> FIELD.formatted(i, description))
                        .collect(joining(", "));
        return IntStream.range(0, 20)
                .mapToObj(i -> SECTION.formatted(i, kind * 20 + i, fields))
                .collect(joining(", "));
    }

    private Result install(RunningCluster cluster, Path chart)
            throws IOException, InterruptedException {
        cluster.awaitControllers("first");
        double cpu = cluster.server().cpuSeconds();
        double seconds =
                seconds(() ->
                        LocalCommandRunner.run(
                                "env",
                                "KUBECACHEDIR=" + chart + "-cache",
                                helm,
                                "install",
                                "app",
                                chart.toString(),
                                "--kubeconfig=" + cluster.kubeconfig(),
                                "--qps=10000",
                                "--burst-limit=10000"));
        return new Result(seconds, cluster.server().cpuSeconds() - cpu);
    }
}
