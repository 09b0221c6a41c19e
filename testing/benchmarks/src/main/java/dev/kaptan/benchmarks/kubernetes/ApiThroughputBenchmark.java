package dev.kaptan.benchmarks.kubernetes;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.List;

/** Measures requests per second on 1 KiB ConfigMaps, by verb and number of clients. */
@Command(name = "api", description = "Requests/s by verb, and a watch fan-out")
public final class ApiThroughputBenchmark implements Benchmark {

    private static final String PAYLOAD = "x".repeat(1024);
    private static final int LIST_LIMIT = 100;

    @Mixin private final KubeconfigOption kubeconfig = new KubeconfigOption();

    @Option(names = "--watchers")
    private int watchers = 100;

    @Option(names = "--seconds")
    private int seconds = 5;

    @Option(names = "--clients", split = ",")
    private List<Integer> clientCounts = List.of(1, 16, 64);

    @Override
    public BenchmarkReport run() throws InterruptedException {
        var time = Duration.ofSeconds(seconds);
        var report = BenchmarkReport.of("what", "clients", "per second", "p50 / p99, ms");
        try (RawApiClient api = kubeconfig.connect();
                var benchmarkNamespace = BenchmarkNamespace.create(api, "benchmark-api")) {
            for (int clients : clientCounts) {
                measure(
                        new ConfigMapRequests(api, benchmarkNamespace, clients),
                        time,
                        clients,
                        report);
            }
            if (watchers > 0) {
                var fanOut =
                        new ApiWatchFanOutMeasurement(api, benchmarkNamespace, watchers)
                                .measure(time);
                report.row("watch events to " + watchers + " watchers", 1, fanOut, "-");
            }
        }
        return report;
    }

    private static void measure(
            ConfigMapRequests mapRequests, Duration time, int clients, BenchmarkReport report)
            throws InterruptedException {
        row(report, "create", ClosedLoopLoad.during(time, clients, mapRequests::create));
        row(report, "get", ClosedLoopLoad.during(time, clients, mapRequests::get));
        row(
                report,
                "list of " + LIST_LIMIT,
                ClosedLoopLoad.during(time, clients, mapRequests::list));
        row(report, "patch", ClosedLoopLoad.during(time, clients, mapRequests::patch));
        row(report, "update", ClosedLoopLoad.during(time, clients, mapRequests::update));
        row(
                report,
                "delete",
                ClosedLoopLoad.times(mapRequests.created(), clients, mapRequests::delete));
    }

    private static void row(BenchmarkReport report, String verb, ClosedLoopLoad.LoadResult result) {
        System.err.println(verb + " " + result);
        report.row(verb, result.clients(), result.rate(), result.latency());
    }

    static String configMap(String name, String value) {
        return """
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"filling":"%s",\
        "value":"%s"}}\
        """
                .formatted(name, PAYLOAD, value);
    }

    /** The ConfigMap requests that are measured. Each client uses its own object names. */
    private static final class ConfigMapRequests {

        private final RawApiClient api;
        private final BenchmarkNamespace benchmarkNamespace;
        private final int clients;
        private final int[] created;

        ConfigMapRequests(RawApiClient api, BenchmarkNamespace benchmarkNamespace, int clients) {
            this.api = api;
            this.benchmarkNamespace = benchmarkNamespace;
            this.clients = clients;
            this.created = new int[clients];
        }

        void create(int client, int number) {
            api.post(benchmarkNamespace.core("configmaps"), configMap(name(client, number), "new"));
            created[client] = number + 1;
        }

        void get(int client, int number) {
            api.get(path(client, number));
        }

        void list(int client, int number) {
            api.get(benchmarkNamespace.core("configmaps?limit=" + LIST_LIMIT));
        }

        void patch(int client, int number) {
            api.patch(
                    path(client, number),
                    RawApiClient.MERGE_PATCH,
                    "{\"data\":{\"value\":\"" + number + "\"}}");
        }

        void update(int client, int number) {
            String name = name(client, number % created[client]);
            api.put(path(client, number), configMap(name, "updated"));
        }

        void delete(int client, int number) {
            api.ignoringNotFoundOrConflict(
                    () -> api.delete(path(number % clients, number / clients)));
        }

        int created() {
            int most = 0;
            for (int one : created) {
                most = Math.max(most, one);
            }
            return most * clients;
        }

        private static String name(int client, int number) {
            return "c" + client + "-" + number;
        }

        private String path(int client, int number) {
            return benchmarkNamespace.core("configmaps/" + name(client, number % created[client]));
        }
    }
}
