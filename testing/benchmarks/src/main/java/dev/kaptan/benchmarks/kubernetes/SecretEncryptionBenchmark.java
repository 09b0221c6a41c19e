package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkArguments;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.MeasurementSample;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.util.ArrayList;
import java.util.List;

/**
 * Measures the cost of encryption at rest by alternating between Secrets, which are encrypted, and
 * ConfigMaps of the same size, which are not.
 */
public final class SecretEncryptionBenchmark implements Benchmark {

    /** Valid base64, as Secrets require. */
    private static final String PAYLOAD = "eHh4".repeat(256);

    @Override
    public String name() {
        return "secrets";
    }

    @Override
    public String summary() {
        return "cost of encryption, Secrets compared with ConfigMaps of 1 KB: --pid=PID (of the"
                + " server) --kubeconfig=FILE --rounds=20 --requests=300 --clients=1";
    }

    @Override
    public BenchmarkReport run(BenchmarkArguments arguments) throws InterruptedException {
        int rounds = arguments.number("rounds", 20);
        int requests = arguments.number("requests", 300);
        int clients = arguments.number("clients", 1);
        var server = new ProcessUsage(Long.parseLong(arguments.required("pid")));
        var report =
                BenchmarkReport.of(
                        "what",
                        "ConfigMap, ms",
                        "Secret, ms",
                        "ratio of the medians",
                        "ratio of server CPU");
        try (RawApiClient api = RawApiClient.open(arguments);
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
                        // alternate so that neither is always first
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
