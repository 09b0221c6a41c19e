package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures the cost of encryption at rest by alternating between Secrets, which are encrypted, and
 * ConfigMaps of the same size, which are not.
 */
@Command(
        name = "secrets",
        description = "Cost of encryption, Secrets compared with ConfigMaps of 1 KB")
public final class SecretEncryptionBenchmark implements Benchmark {

    /** The 1 KiB value; valid base64, as Secrets require. */
    private static final String PAYLOAD = "eHh4".repeat(256);

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--rounds")
    private int rounds = 20;

    @Option(names = "--requests")
    private int requests = 300;

    @Option(names = "--clients")
    private int clients = 1;

    @Option(names = "--pid", required = true, description = "The process ID of the server")
    private long pid;

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var server = new ProcessUsage(pid);
        var report =
                BenchmarkReport.of(
                        "what",
                        "ConfigMap, ms",
                        "Secret, ms",
                        "ratio of the medians",
                        "ratio of server CPU");
        try (RawApiClient api = kubeconfig.connect();
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-secrets")) {
            var kinds =
                    List.of(
                            new ResourceRequests(
                                    api, benchmarkNamespace, "configmaps", "ConfigMap"),
                            new ResourceRequests(api, benchmarkNamespace, "secrets", "Secret"));
            for (String verb : List.of("create", "get", "update")) {
                var medians = List.of(new ArrayList<Double>(), new ArrayList<Double>());
                double[] cpu = new double[kinds.size()];
                for (int round = 0; round < rounds; round++) {
                    for (int turn = 0; turn < kinds.size(); turn++) {
                        // Alternate whether Secrets or ConfigMaps are measured first.
                        int kind = (turn + round) % kinds.size();
                        var requested = kinds.get(kind).operation(verb, round);
                        double before = server.cpuSeconds();
                        medians.get(kind)
                                .add(
                                        ClosedLoopLoad.times(requests, clients, requested)
                                                .p50Millis());
                        cpu[kind] += server.cpuSeconds() - before;
                    }
                }
                double plain = median(medians.get(0));
                double encrypted = median(medians.get(1));
                report.row(
                        verb,
                        "%.3f".formatted(plain),
                        "%.3f".formatted(encrypted),
                        "%.2f".formatted(encrypted / plain),
                        "%.2f".formatted(cpu[1] / cpu[0]));
            }
        }
        return report;
    }

    private static double median(List<Double> values) {
        return MeasurementSample.of(values.stream().mapToDouble(Double::doubleValue).toArray())
                .median();
    }

    private record ResourceRequests(
            RawApiClient api, BenchmarkNamespace benchmarkNamespace, String plural, String kind) {

        ClosedLoopLoad.LoadOperation operation(String verb, int round) {
            return switch (verb) {
                case "create" ->
                        (_, number) ->
                                api.post(
                                        benchmarkNamespace.core(plural),
                                        object(name(round, number), "bmV3"));
                case "get" -> (_, number) -> api.get(path(round, number));
                default ->
                        (_, number) ->
                                api.put(path(round, number), object(name(round, number), "b2xk"));
            };
        }

        private static String name(int round, int number) {
            return "n" + round + "-" + number;
        }

        private String path(int round, int number) {
            return benchmarkNamespace.core(plural + "/" + name(round, number));
        }

        private String object(String name, String value) {
            return """
            {"apiVersion":"v1","kind":"%s","metadata":{"name":"%s"},"data":{"filling":"%s",\
            "value":"%s"}}\
            """
                    .formatted(kind, name, PAYLOAD, value);
        }
    }
}
